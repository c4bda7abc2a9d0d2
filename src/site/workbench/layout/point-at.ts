/**
 * Outlines the chart, table or section with a text in its heading, or else the rows that contain the text. Scrolls to the
 * first, and returns how many there are. The preview runs this function's source inside its frame, so it must refer to nothing outside itself.
 */
export function pointAt(root: ParentNode, text: string): number {
  const around = (labels: string, parts: string): HTMLElement[] =>
    [...root.querySelectorAll(labels)]
      .filter((label) => label.textContent?.includes(text) && label.getClientRects().length > 0)
      .flatMap((label) => label.closest<HTMLElement>(parts) ?? []);
  const titled = around('h2, h3, figcaption, thead', 'section, figure, table');
  const found = titled.length === 0 ? around('tr, li', 'tr, li') : titled.slice(0, 1);
  for (const earlier of root.querySelectorAll<HTMLElement>('[data-pointed-at]')) {
    earlier.removeAttribute('data-pointed-at');
    earlier.style.outline = '';
  }
  for (const part of found) {
    part.setAttribute('data-pointed-at', '');
    const outline = '2px solid var(--accent, Highlight)';
    // The margin is the height of a sticky header.
    Object.assign(part.style, { outline, outlineOffset: '-2px', scrollMarginTop: '48px' });
  }
  // A table that scrolls in a box of its own stays at the row that the learner has chosen.
  const box = found[0]?.localName === 'table' ? found[0].parentElement : null;
  const scrollsInBox = box && box === found[0]?.offsetParent && box.scrollHeight > box.clientHeight;
  (scrollsInBox ? box : found[0])?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  return found.length;
}
