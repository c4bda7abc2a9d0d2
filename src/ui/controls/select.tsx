import type { JSX, VNode } from 'preact';

export type Option = readonly [value: string | number, label: string];

type SelectProps = Omit<JSX.IntrinsicElements['select'], 'children' | 'onChange' | 'role'> & {
  readonly options: readonly Option[];
  readonly onChange?: ((value: string) => void) | undefined;
};

/** Without a `value`, the browser keeps the choice, as in a plain form. */
export function Select({ options, value, onChange, ...rest }: SelectProps): VNode {
  return (
    <select
      {...rest}
      {...(value !== undefined && { value })}
      onChange={({ currentTarget }) => onChange?.(currentTarget.value)}
    >
      {options.map(([each, label]) => (
        <option key={each} value={each}>
          {label}
        </option>
      ))}
    </select>
  );
}
