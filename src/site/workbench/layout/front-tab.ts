/**
 * Keeps a stack's front tab in view, with the next one if it fits, when its row appears, changes its width or
 * gets a tab. dockview scrolls only when another tab comes to the front. Returns a function that stops it.
 */
export function keepFrontTabInView(stack: Element): () => void {
  const row = stack.querySelector('.dv-tabs-container');
  if (row === null) return () => {};
  const scroll = (): void => {
    const tab = row.querySelector('.dv-active-tab');
    if (tab === null) return;
    const start = tab.getBoundingClientRect().left;
    const end = (tab.nextElementSibling ?? tab).getBoundingClientRect().right;
    const { left, right } = row.getBoundingClientRect();
    row.scrollLeft += Math.min(start - left, Math.max(0, end - right));
  };
  const [resizes, tabs] = [new ResizeObserver(scroll), new MutationObserver(scroll)];
  resizes.observe(row);
  tabs.observe(row, { childList: true });
  return () => {
    resizes.disconnect();
    tabs.disconnect();
  };
}
