import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { text } from '../page-state.ts';

const toldForMs = 1_500;

interface Props {
  readonly content: () => string | Promise<string>;
  readonly class?: string;
  readonly children: ComponentChildren;
}

/** Copies a text to the clipboard, and says whether that worked. */
export function CopyButton({ content, children, ...more }: Props) {
  const result = useSignal('');
  const copy = async () => {
    try {
      result.value = (await toClipboard(await content())) ? text.copied : text.notCopied;
    } catch {
      result.value = text.notCopied;
    }
    setTimeout(() => {
      result.value = '';
    }, toldForMs);
  };
  return (
    <button type="button" class={more.class} aria-live="polite" onClick={() => void copy()}>
      {result.value || children}
    </button>
  );
}

async function toClipboard(content: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(content);
    return true;
  } catch {
    // Plain http and the lab's preview have no `navigator.clipboard`.
    const fillIn = (event: ClipboardEvent) => {
      event.clipboardData?.setData('text/plain', content);
      event.preventDefault();
    };
    document.addEventListener('copy', fillIn);
    const isCopied = document.execCommand('copy');
    document.removeEventListener('copy', fillIn);
    return isCopied;
  }
}
