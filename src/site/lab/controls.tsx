import type { ComponentChildren, JSX, VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

/** Paths on a grid of 16 × 16. */
const icons = {
  close: 'M4 4l8 8M12 4l-8 8',
  maximise: 'M9.5 3H13v3.5M13 3 9 7M6.5 13H3V9.5M3 13l4-4',
  restore: 'M12.5 7H9V3.5M9 7l4-4M3.5 9H7v3.5M7 9l-4 4',
  up: 'm4 10 4-4 4 4',
  down: 'm4 6 4 4 4-4',
  left: 'm10 4-4 4 4 4',
  right: 'm6 4 4 4-4 4',
  add: 'M8 3v10M3 8h10',
  remove: 'M3 8h10',
  arrange: 'M2.5 3h11v10h-11zM9 3v10M2.5 9H9',
  options: 'M2.5 5h11M2.5 11h11M6 3v4M10 9v4',
  run: 'M5 3.5v9l7.5-4.5z',
  stop: 'M4.5 4.5h7v7h-7z',
  again: 'M3.2 6.5A5 5 0 1 1 3.5 10M3 3v3.5h3.5',
  folder: 'M2 4h4l1.5 1.5H14V13H2z',
  newFolder: 'M2 4h4l1.5 1.5H14V13H2zM8 7.5v3.5M6.25 9.25h3.5',
  newFile: 'M4 2h5l3 3v9H4zM8 7.5v4M6 9.5h4',
  rename: 'M3 13l.5-3L11 2.5 13.5 5 6 12.5zM9.5 4 12 6.5',
  delete: 'M3 4.5h10M6 4.5v-2h4v2M4.5 4.5l.5 9h6l.5-9',
  search: 'M7 11.5a4.5 4.5 0 1 0 0-9 4.5 4.5 0 0 0 0 9zM10.5 10.5l3 3',
  download: 'M8 2.5v8M4.5 7 8 10.5 11.5 7M3 13.5h10',
  store: 'M3 4.5c0-2.7 10-2.7 10 0s-10 2.7-10 0v7c0 2.7 10 2.7 10 0v-7',
  more: 'M3 8h1M7.5 8h1M12 8h1',
  upload: 'M8 10.5v-8M4.5 6 8 2.5 11.5 6M3 13.5h10',
} as const;

export type IconName = keyof typeof icons;

export function Icon({ name }: { readonly name: IconName }): VNode {
  return (
    <svg class="lab-icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={icons[name]} />
    </svg>
  );
}

type ButtonProps = Omit<JSX.IntrinsicElements['button'], 'onClick' | 'role' | 'type'> & {
  readonly onClick: () => void;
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

/** A control with its label. `children` gets the id for the control. */
export function Field(props: {
  readonly label: string;
  readonly children: (id: string) => ComponentChildren;
}): VNode {
  const id = useUniqueId();
  return (
    <span class="field">
      <label for={id}>{props.label}</label>
      {props.children(id)}
    </span>
  );
}

export function Select(props: {
  readonly label: string;
  readonly values: readonly string[];
  /** For values that are not their own name. */
  readonly names?: Readonly<Record<string, string>>;
  readonly value: string;
  readonly onChange: (value: string) => void;
}): VNode {
  const { label, values, names, value, onChange } = props;
  return (
    <Field label={label}>
      {(id) => (
        <select
          id={id}
          value={value}
          onChange={({ currentTarget }) => onChange(currentTarget.value)}
        >
          {values.map((each) => (
            <option key={each} value={each}>
              {names?.[each] ?? each}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}

export function SearchField(props: {
  readonly label: string;
  readonly placeholder?: string;
  readonly onInput: (text: string) => void;
}): VNode {
  return (
    <Field label={props.label}>
      {(id) => (
        <input
          id={id}
          type="search"
          spellcheck={false}
          placeholder={props.placeholder}
          onInput={({ currentTarget }) => props.onInput(currentTarget.value)}
        />
      )}
    </Field>
  );
}

let lastId = 0;

/** Preact's own `useId` repeats its ids in each tree, and each pane is a tree. */
export function useUniqueId(): string {
  const id = useRef('');
  if (id.current === '') {
    lastId += 1;
    id.current = `lab-${lastId}`;
  }
  return id.current;
}

/** Shows a machine's name with its colour and shape. */
export function MachineName(props: {
  readonly machine: string;
  readonly text?: string;
  readonly title?: string;
}): VNode {
  const { machine, text = machine, title } = props;
  return (
    <span class="machine" data-machine={machine} title={title}>
      {text}
    </span>
  );
}

/** Calls `act` now and then at an interval, while `isOn`. The next call waits for the last one. */
export function useRepeat(isOn: boolean, intervalMs: number, act: () => Promise<void>): void {
  const latest = useRef(act);
  latest.current = act;
  useEffect(() => {
    let isActive = isOn;
    const repeat = async () => {
      if (!isActive) return;
      // The machines may stop at any time.
      await latest.current().catch(() => undefined);
      setTimeout(() => void repeat(), intervalMs);
    };
    void repeat();
    return () => {
      isActive = false;
    };
  }, [isOn, intervalMs]);
}
