import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { type Session, session, text } from '../page-state.ts';
import { call, ServerError } from '../server.ts';

export function Login() {
  return (
    <SessionForm path="/api/session" action={text.logIn}>
      <Field name="username" label={text.username} autoComplete="username" />
      <Field name="password" label={text.password} autoComplete="current-password" />
    </SessionForm>
  );
}

export function NewPassword() {
  return (
    <SessionForm path="/api/password" action={text.changePassword}>
      <p>{text.mustChange}</p>
      <Field name="current" label={text.currentPassword} autoComplete="current-password" />
      <Field name="password" label={text.newPassword} autoComplete="new-password" />
    </SessionForm>
  );
}

/** A form whose response is the new session. */
function SessionForm(props: { path: string; action: string; children: ComponentChildren }) {
  const problem = useSignal('');
  const isBusy = useSignal(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const fields = Object.fromEntries(new FormData(event.currentTarget as HTMLFormElement));
    isBusy.value = true;
    problem.value = '';
    try {
      session.value = await call<Session>('POST', props.path, fields);
    } catch (error) {
      problem.value = error instanceof ServerError ? error.message : text.disconnected;
    }
    isBusy.value = false;
  };
  return (
    <main class="login">
      <h1>{text.title}</h1>
      <p class="soft">{text.subtitle}</p>
      <form onSubmit={(event) => void submit(event)}>
        {props.children}
        <p class="problem" role="alert">
          {problem}
        </p>
        <button type="submit" class="primary" disabled={isBusy.value}>
          {props.action}
        </button>
      </form>
    </main>
  );
}

function Field(props: { name: string; label: string; autoComplete: string }) {
  const { name, label, autoComplete } = props;
  const shared = { id: name, name, autoComplete, required: true, maxLength: 200 };
  return (
    <>
      <label for={name}>{label}</label>
      {name === 'username' ? (
        <input type="text" {...shared} />
      ) : (
        <input type="password" {...shared} />
      )}
    </>
  );
}
