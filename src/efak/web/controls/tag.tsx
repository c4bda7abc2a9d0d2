import type { ComponentChildren } from 'preact';
import { Icon } from '../../../ui/controls/icon.tsx';
import type { IconName } from '../../../ui/controls/icon-paths.ts';

export type Tone = 'good' | 'wait' | 'bad' | 'quiet';

const icons: Readonly<Record<Tone, IconName>> = {
  good: 'check',
  wait: 'clock',
  bad: 'warning',
  quiet: 'pause',
};

/** A state in words. Its tone has a colour and an icon, so that it does not depend on the colour. */
export function Tag(props: {
  readonly tone: Tone;
  readonly icon?: IconName;
  readonly children: ComponentChildren;
}) {
  return (
    <span class={`tag ${props.tone}`}>
      <Icon name={props.icon ?? icons[props.tone]} />
      {props.children}
    </span>
  );
}
