/**
 * Keeps a stack's front tab in view when its row of tabs appears or changes its width. dockview scrolls only when
 * another tab comes to the front. Returns a function that stops it.
 */
export function keepFrontTabInView(stack: Element): () => void {
  const row = stack.querySelector('.dv-tabs-container');
  if (row === null) return () => {};
  const resizes = new ResizeObserver(() => {
    const tab = row.querySelector('.dv-active-tab')?.getBoundingClientRect();
    if (tab === undefined) return;
    const { left, right } = row.getBoundingClientRect();
    row.scrollLeft += Math.min(tab.left - left, Math.max(0, tab.right - right));
  });
  resizes.observe(row);
  return () => resizes.disconnect();
}
