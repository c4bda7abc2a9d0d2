import type { JSX, VNode } from 'preact';
import { Icon } from './icon.tsx';
import type { IconName } from './icon-paths.ts';

type ButtonProps = Omit<JSX.IntrinsicElements['button'], 'onClick' | 'role' | 'type'> & {
  readonly onClick: () => unknown;
  readonly isEnabled?: boolean;
};

/** Uses `aria-disabled`, because `disabled` would take the focus away from a keyboard user. */
export function Button({ isEnabled = true, onClick, ...rest }: ButtonProps): VNode {
  return (
    <button
      type="button"
      aria-disabled={isEnabled ? undefined : true}
      onClick={() => isEnabled && onClick()}
      {...rest}
    />
  );
}

export function IconButton(
  props: ButtonProps & { readonly icon: IconName; readonly label: string },
): VNode {
  const { icon, label, ...rest } = props;
  return (
    <Button class="icon-button" title={label} aria-label={label} {...rest}>
      <Icon name={icon} />
    </Button>
  );
}
