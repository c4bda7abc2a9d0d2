const blocks = 'h1, h2, h3, p, li, dt, dd, tr, pre, figure, .command';
/** The reader is done with a block of which no more than this is left in view. */
const sliverMax = 24;

let clicked: Element | undefined;
document.addEventListener(
  'click',
  ({ target }) => {
    clicked =
      (target instanceof Element &&
        target.closest('main .command, main p, main lab-file, lesson-step')) ||
      undefined;
    setTimeout(() => {
      clicked = undefined;
    }, 1000);
  },
  true,
);

/**
 * Runs a change that wraps the text anew, and scrolls so that the reader's place stays where it is. That place is what
 * they have just clicked, or else the first block in view.
 */
export function keepingPlace(change: () => void): void {
  const bar = document.querySelector('.site-bar')?.getBoundingClientRect().bottom ?? 0;
  const isInView = (block: Element) => {
    const { top, bottom } = block.getBoundingClientRect();
    return (
      bar + sliverMax < bottom &&
      top < innerHeight &&
      !block.closest('.lesson-contents, [data-current]')
    );
  };
  const all = [...(document.querySelector('main')?.querySelectorAll(blocks) ?? [])];
  const anchor = [...(clicked ? [clicked] : []), ...all].find(
    (block) => isInView(block) && !block.closest('.step-goals'),
  );
  const before = anchor?.getBoundingClientRect();
  const isAtTop = scrollY === 0 && anchor !== clicked;
  change();
  if (anchor === undefined || before === undefined || isAtTop) return;
  const after = anchor.getBoundingClientRect();
  // Of a block that is partly above the window, the same part stays above.
  const above = Math.max(0, bar - before.top) / before.height;
  const shift = after.top + above * after.height - (before.top + above * before.height);
  // A command's buttons are at its end, and stay under the pointer.
  const isCommand = anchor === clicked && anchor.matches('.command');
  scrollBy({ top: isCommand ? after.bottom - before.bottom : shift, behavior: 'instant' });
  // A sheet must not cover what was clicked.
  if (anchor === clicked) anchor.scrollIntoView({ block: 'nearest', behavior: 'instant' });
}
