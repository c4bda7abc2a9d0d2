import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { Icon } from '../../../ui/controls/icon.tsx';
import { fill } from '../../../ui/translate.ts';
import { text } from '../page-state.ts';
import { ActionForm, Input } from './action-form.tsx';
import { DialogButton } from './dialog.tsx';

export function DangerZone({ children }: { readonly children: ComponentChildren }) {
  return (
    <section class="card danger-zone">
      <h2 class="row">
        <Icon name="warning" />
        {text.dangerZone}
      </h2>
      {children}
    </section>
  );
}

interface DangerProps {
  readonly title: string;
  readonly effect: string;
}

export function Danger({
  title,
  effect,
  children,
}: DangerProps & { readonly children: ComponentChildren }) {
  return (
    <div>
      <div>
        <h3>{title}</h3>
        <p class="soft">{effect}</p>
      </div>
      {children}
    </div>
  );
}

interface DeletionProps extends DangerProps {
  readonly method: 'POST' | 'DELETE';
  readonly path: string;
  /** What the user has to type. */
  readonly name: string;
  readonly question: string;
  readonly onDone: () => void;
}

/** An action that destroys data. It runs only after the user has typed the name. */
export function Deletion(props: DeletionProps) {
  return (
    <Danger {...props}>
      <DialogButton label={props.title} class="danger">
        {(close) => (
          <Confirmation
            {...props}
            onDone={() => {
              close();
              props.onDone();
            }}
          />
        )}
      </DialogButton>
    </Danger>
  );
}

function Confirmation({ method, path, name, title, question, onDone }: DeletionProps) {
  const typed = useSignal('');
  return (
    <ActionForm
      method={method}
      path={path}
      action={title}
      tone="danger"
      isDisabled={typed.value.trim() !== name.trim()}
      onDone={onDone}
    >
      <p class="notice wide">{question}</p>
      <Input
        name="name"
        label={fill(text.typeName, { name })}
        onInput={(value) => {
          typed.value = value;
        }}
      />
    </ActionForm>
  );
}
