import { fetchCourseIndex } from '../frame/course-index.ts';
import { siteUrl } from '../frame/site-url.ts';
import { storeItem } from '../work/stored-item.ts';

/** Connects the header's menu, search and language links. All but the search also work without script. */
export function connectSiteBar(): void {
  const menu = document.querySelector<HTMLDetailsElement>('[data-site-menu]');
  menu?.addEventListener('toggle', () => menu.open && void showTicks(menu));
  const steps = document.querySelector<HTMLDetailsElement>('.site-steps');
  steps?.lastElementChild?.addEventListener('click', () => steps.removeAttribute('open'));
  for (const each of [menu, steps]) if (each !== null) connectMenu(each);
  connectSearch();
  if (document.querySelector('.needs-class-server') !== null) void offerClass();
  for (const link of document.querySelectorAll<HTMLElement>('[data-language-link]'))
    link.addEventListener('click', () => rememberLanguage(link.dataset['languageLink'] ?? ''));
}

/** Shows *Join a class* if this site's server has one. */
async function offerClass(): Promise<void> {
  const hasServer = await fetch(siteUrl('class-server.json'), { cache: 'no-cache' })
    .then((response) => response.json())
    .catch(() => false);
  document.documentElement.classList.toggle('has-class-server', hasServer === true);
}

function connectMenu(menu: HTMLDetailsElement): void {
  const closeIfOutside = ({ target }: Event) => {
    if (target instanceof Node && !menu.contains(target)) menu.open = false;
  };
  document.addEventListener('pointerdown', closeIfOutside);
  document.addEventListener('focusin', closeIfOutside);
  menu.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape') return;
    menu.open = false;
    menu.querySelector('summary')?.focus();
  });
}

async function showTicks(menu: HTMLElement): Promise<void> {
  const links = [...menu.querySelectorAll<HTMLElement>('.site-menu-parts a')];
  if (links.length === 0) return;
  const [{ readStanding }, index] = await Promise.all([
    import('../lesson/outline.ts'),
    fetchCourseIndex(),
  ]);
  const done = menu.querySelector('nav')?.dataset['done'] ?? '';
  const mark = async (link: HTMLElement): Promise<void> => {
    const lesson = index.find(({ url }) => url === link.getAttribute('href'));
    if (lesson === undefined) return;
    const { isDone } = await readStanding({ formerSteps: {}, ...lesson });
    link.toggleAttribute('data-passed', isDone);
    link.title = isDone ? done : '';
  };
  await Promise.all(links.map(mark));
}

function connectSearch(): void {
  const open = () =>
    void import('../guide/search/search-dialog.tsx').then((view) => view.openSearch());
  document.querySelector('[data-open-search]')?.addEventListener('click', open);
  document.addEventListener('keydown', (event) => {
    // A shell and an editor have their own use for Ctrl-K.
    const isInLab = event.target instanceof Element && event.target.closest('[data-lab-panel]');
    if (event.key !== 'k' || !(event.ctrlKey || event.metaKey) || isInLab) return;
    event.preventDefault();
    open();
  });
}

/** `public/appearance.js` opens the start page in this language. */
function rememberLanguage(lang: string): void {
  storeItem('language', lang);
}
