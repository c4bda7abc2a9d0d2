import { type Signal, useSignal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { Loader } from './loader.ts';
import { text } from './page-state.ts';
import { call, retryMs, ServerError } from './server.ts';

export interface Loaded<T> {
  readonly data: Signal<T | undefined>;
  readonly problem: Signal<string>;
  reload(): void;
}

/** Loads a path from the server. Loads it again whenever `tick` changes. Without a path, it loads nothing. */
export function useLoad<T>(path: string | undefined, tick: unknown = 0): Loaded<T> {
  const data = useSignal<T | undefined>(undefined);
  const problem = useSignal('');
  const loader = useMemo(() => {
    let hasLoaded = false;
    let retry: ReturnType<typeof setTimeout> | undefined;
    const own: Loader<T> = new Loader({
      load: () => call<T>('GET', path ?? ''),
      onLoaded(answer) {
        hasLoaded = true;
        data.value = answer;
        problem.value = '';
      },
      onFailed(error) {
        // The data of another path is no answer to this one.
        if (!hasLoaded) data.value = undefined;
        problem.value = problemOf(error);
        clearTimeout(retry);
        if (!(error instanceof ServerError)) retry = setTimeout(() => own.refresh(), retryMs);
      },
    });
    return own;
  }, [path]);
  const reloads = useSignal(0);
  useEffect(() => () => loader.dispose(), [loader]);
  useEffect(() => {
    if (path !== undefined) loader.refresh();
  }, [loader, tick, reloads.value]);
  const reload = () => {
    reloads.value += 1;
  };
  return { data, problem, reload };
}

/** The error as a text for the user. */
export function problemOf(error: unknown): string {
  return error instanceof ServerError ? error.message : text.disconnected;
}
