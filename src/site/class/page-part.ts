export function part(name: string): HTMLElement {
  const found = document.querySelector<HTMLElement>(`[data-teach="${name}"]`);
  if (found === null) throw new Error(`the page has no part ${name}`);
  return found;
}
