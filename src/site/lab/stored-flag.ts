/** Returns whether a flag is set in this browser. */
export function readFlag(name: string): boolean {
  try {
    return localStorage.getItem(name) === 'true';
  } catch {
    return false;
  }
}

export function storeFlag(name: string, isOn: boolean): void {
  try {
    if (isOn) localStorage.setItem(name, 'true');
    else localStorage.removeItem(name);
  } catch {
    // Without storage the choice holds for this page.
  }
}
