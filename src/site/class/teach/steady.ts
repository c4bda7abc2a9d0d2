const drawEveryMs = 200;
/** The browser's own menus swallow the release of the button. */
const pressMsMax = 3_000;

/**
 * Returns a function that asks for `draw`. Requests that come together draw once. While a finger or mouse button is
 * down, nothing is drawn, because a button that moves before the release loses its click.
 */
export function steady(draw: () => void): () => void {
  let heldUntilMs = 0;
  let isAsked = false;
  const holdFor = (ms: number) => () => {
    heldUntilMs = performance.now() + ms;
  };
  addEventListener('pointerdown', holdFor(pressMsMax), true);
  for (const end of ['pointerup', 'pointercancel']) addEventListener(end, holdFor(0), true);
  const ask = () => {
    if (isAsked) return;
    isAsked = true;
    setTimeout(() => {
      isAsked = false;
      if (performance.now() < heldUntilMs) ask();
      else draw();
    }, drawEveryMs);
  };
  return ask;
}
