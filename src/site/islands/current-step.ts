/** Calls `onStep` with the id of the step in the middle of the page, whenever that changes. */
export function watchCurrentStep(onStep: (step: string) => void): void {
  const observer = new IntersectionObserver(
    (entries) => {
      const entered = entries.findLast(({ isIntersecting }) => isIntersecting)?.target;
      if (entered !== undefined) onStep(entered.id);
    },
    { rootMargin: '-40% 0px -55%' },
  );
  for (const step of document.querySelectorAll('section.step')) observer.observe(step);
}
