import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

/** Scrolls an element into the window whenever `shown` changes to something. */
export function useReveal<T extends HTMLElement>(shown: unknown): RefObject<T | null> {
  const element = useRef<T>(null);
  useEffect(() => {
    if (shown !== undefined) element.current?.scrollIntoView({ block: 'nearest' });
  }, [shown]);
  return element;
}
