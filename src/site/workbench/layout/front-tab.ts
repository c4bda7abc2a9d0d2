/**
 * Keeps a stack's front tab in view, with the next one if it fits, when its row of tabs appears or changes its width.
 * dockview scrolls only when another tab comes to the front. Returns a function that stops it.
 */
export function keepFrontTabInView(stack: Element): () => void {
  const row = stack.querySelector('.dv-tabs-container');
  if (row === null) return () => {};
  const resizes = new ResizeObserver(() => {
    const tab = row.querySelector('.dv-active-tab');
    if (tab === null) return;
    const start = tab.getBoundingClientRect().left;
    const end = (tab.nextElementSibling ?? tab).getBoundingClientRect().right;
    const { left, right } = row.getBoundingClientRect();
    row.scrollLeft += Math.min(start - left, Math.max(0, end - right));
  });
  resizes.observe(row);
  return () => resizes.disconnect();
}
