import type { VNode } from 'preact';
import { type IconName, iconPaths } from './icon-paths.ts';

export function Icon({ name }: { readonly name: IconName }): VNode {
  return (
    <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={iconPaths[name]} />
    </svg>
  );
}
