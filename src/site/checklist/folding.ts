/** A reader who scrolls this far has gone back to the text. */
const scrollMax = 80;

/** Opens a checklist's conditions and menu towards the side that has room. */
export function placePopups(card: HTMLElement): void {
  const { top, bottom } = card.getBoundingClientRect();
  const lab = document.querySelector('.lab')?.getBoundingClientRect();
  // Below the text, a sheet takes the rest of the window.
  const end = lab !== undefined && lab.left < 1 ? Math.min(lab.top, innerHeight) : innerHeight;
  const opensDown = top < end - bottom;
  card.toggleAttribute('data-opens-down', opensDown);
  card.style.setProperty('--room', `${opensDown ? end - bottom : top}px`);
  card.dataset['scrollY'] = String(scrollY);
}

/** Calls `fold` when the reader returns to the text. A click in the lab leaves the findings in view. */
export function connectFolding(fold: () => void): void {
  const unfolded = () => document.querySelector<HTMLElement>('lesson-step[data-unfolded]');
  document.addEventListener('pointerdown', ({ target }) => {
    if (!(target instanceof Element) || unfolded()?.contains(target)) return;
    if (target.closest('[data-lab-panel]') === null) fold();
  });
  document.addEventListener('focusin', ({ target }) => {
    if (target instanceof Element && target.closest('main') && !unfolded()?.contains(target))
      fold();
  });
  document.addEventListener('keydown', ({ key, target }) => {
    const card = unfolded();
    if (key !== 'Escape' || !(target instanceof Node) || !card?.contains(target)) return;
    fold();
    card.querySelector<HTMLElement>('[data-action="fold"]')?.focus({ preventScroll: true });
  });
  const onScroll = () => {
    if (scrollMax < Math.abs(scrollY - Number(unfolded()?.dataset['scrollY']))) fold();
  };
  addEventListener('scroll', onScroll, { passive: true });
}
