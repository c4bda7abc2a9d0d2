import { effect, signal } from '@preact/signals';
import {
  createDockview,
  type DockviewApi,
  type DockviewGroupPanel,
  type IContentRenderer,
  type IDockviewPanel,
  type ITabRenderer,
  type SerializedDockview,
} from 'dockview';
import 'dockview/dist/styles/dockview.css';
import { render, type VNode } from 'preact';
import type { WorkbenchTexts } from '../../i18n/en/workbench.ts';
import { fromGrid, toGrid } from './dock-grid.ts';
import { keepFrontTabInView } from './front-tab.ts';
import type { Space } from './layout.ts';
import { type Layout, stacksOf } from './layout.ts';
import { labelOf, type Pane } from './pane.ts';
import { PaneActions, PaneTab } from './pane-header.tsx';

export type Direction = 'left' | 'right' | 'up' | 'down';

interface DockOptions {
  readonly element: HTMLElement;
  readonly text: WorkbenchTexts;
  readonly panes: ReadonlyMap<string, Pane>;
  onClose(pane: string): void;
  /** The learner has moved or resized a pane. */
  onRearranged(): void;
  /** Other panes are in view than before. */
  onViewChanged(): void;
  /** A maximised pane is back at its size. */
  onRestored(): void;
}

const gap = 6;
const resizeStep = 40;
/** A pointer that moves less has only clicked. */
const dragMinPx = 3;
/** A pane can shrink to its header. */
const minimumHeight = 32;
const sides = { left: 'left', right: 'right', up: 'top', down: 'bottom' } as const;

/** Draws a layout with dockview, which lets the learner drag, split, resize and maximise panes. */
export class Dock {
  /** The pane that had the focus or a click last. */
  readonly active = signal<string | undefined>(undefined);
  readonly isMaximised = signal(false);
  readonly #options: DockOptions;
  readonly #api: DockviewApi;
  #isLoading = false;

  constructor(options: DockOptions) {
    this.#options = options;
    const { element, onRearranged } = options;
    this.#api = createDockview(element, {
      theme: { name: 'brokerlab', className: 'dock', gap },
      disableFloatingGroups: true,
      disableTabsOverflowList: true,
      scrollbars: 'native',
      announcements: false,
      defaultTabComponent: 'tab',
      createComponent: ({ id }) => contentOf(this.#pane(id)),
      createTabComponent: ({ id }) => this.#tabOf(this.#pane(id)),
      createRightHeaderActionComponent: (group) => this.#headerOf(group),
    });
    this.#api.onDidActivePanelChange(() => this.#noteChange());
    this.#api.onDidMaximizedGroupChange(() => this.#noteChange());
    this.#api.onDidLayoutChange(() => this.#noteChange());
    this.#api.onDidMutateLayout(({ kind, origin }) => {
      if (kind === 'move' && origin === 'user') onRearranged();
    });
    element.addEventListener('pointerdown', (event) => this.#watchSash(event), true);
  }

  get space(): Space {
    const { clientWidth: width, clientHeight: height } = this.#options.element;
    return { width, height };
  }

  get layout(): Layout | undefined {
    return fromGrid(this.#api.toJSON().grid);
  }

  /** The panes in view, in reading order. */
  get visible(): readonly string[] {
    const active = this.#api.activePanel?.id;
    if (this.#api.hasMaximizedGroup() && active !== undefined) return [active];
    return stacksOf(this.layout).map(({ front }) => front);
  }

  get tabs(): readonly string[] {
    return this.#api.panels.map(({ id }) => id);
  }

  /** Returns the tabs of a pane's stack, including its own. */
  tabsBeside(pane: string): readonly string[] {
    return this.#api.getPanel(pane)?.group.panels.map(({ id }) => id) ?? [];
  }

  /** Rearranges the panes. The keyboard's focus stays where it is. */
  load(layout: Layout | undefined): void {
    const focused = document.activeElement;
    const { space } = this;
    const ids = stacksOf(layout).flatMap(({ panes }) => panes);
    const active = stacksOf(layout).find(({ front }) => front === this.active.value)?.front;
    this.#isLoading = true;
    this.#api.layout(space.width, space.height);
    if (layout === undefined) this.#api.clear();
    else {
      const panels = Object.fromEntries(
        ids.map((id) => [id, panelOf(id, this.#titleOf(this.#pane(id)))]),
      );
      const activeGroup = active ?? stacksOf(layout)[0]?.front ?? '';
      const state = { grid: toGrid(layout, space), panels, activeGroup };
      this.#api.fromJSON(state, { reuseExistingPanels: true });
    }
    this.#isLoading = false;
    if (focused instanceof HTMLElement && focused !== document.activeElement) {
      focused.focus({ preventScroll: true });
    }
    this.#noteChange();
  }

  /** Adds a tab to the stack of another pane, by default at its end. Unlike `load`, this moves no element. */
  addTab(id: string, neighbour: string, index = this.tabsBeside(neighbour).length): void {
    this.#api.addPanel({
      ...panelOf(id, this.#titleOf(this.#pane(id))),
      component: 'pane',
      inactive: true,
      position: { referencePanel: neighbour, index },
    });
  }

  removeTab(pane: string): void {
    const panel = this.#api.getPanel(pane);
    if (panel !== undefined) this.#api.removePanel(panel);
  }

  activate(pane: string): void {
    const panel = this.#api.getPanel(pane);
    if (panel?.api.isActive !== false) return;
    const focused = document.activeElement;
    panel.api.setActive();
    // The keyboard must not lose its place with a covered pane.
    if (focused?.isConnected === false) this.focusTab(pane);
  }

  focusTab(pane: string): void {
    const { element } = this.#options;
    const label = element.querySelector(`[data-pane-tab="${CSS.escape(pane)}"]`);
    label?.closest<HTMLElement>('[role="tab"]')?.focus({ preventScroll: true });
  }

  toggleMaximised(pane: string): void {
    const panel = this.#api.getPanel(pane);
    if (this.#api.hasMaximizedGroup()) {
      this.#api.exitMaximizedGroup();
      this.#options.onRestored();
    } else if (panel !== undefined) this.#api.maximizeGroup(panel);
  }

  /** Takes a tab out of its stack, or moves a pane past its neighbour, or to the edge of the workbench. */
  move(pane: string, direction: Direction): void {
    const panel = this.#api.getPanel(pane);
    if (panel === undefined) return;
    this.#api.exitMaximizedGroup();
    const position = sides[direction];
    const group = panel.group.size > 1 ? panel.group : this.#neighbourOf(panel, direction);
    if (group === undefined) panel.group.api.moveTo({ position });
    else panel.api.moveTo({ group, position });
    this.#options.onRearranged();
  }

  /** Right and down make the pane larger, left and up smaller. */
  resize(pane: string, direction: Direction): void {
    const group = this.#api.getPanel(pane)?.group;
    if (group === undefined) return;
    const by = direction === 'left' || direction === 'up' ? -resizeStep : resizeStep;
    const isWidth = direction === 'left' || direction === 'right';
    group.api.setSize(isWidth ? { width: group.width + by } : { height: group.height + by });
    this.#options.onRearranged();
  }

  #neighbourOf(panel: IDockviewPanel, direction: Direction): DockviewGroupPanel | undefined {
    const id = this.#api.adjacentGroupInDirection(panel.group, direction)?.id;
    return this.#api.groups.find((group) => group.id === id);
  }

  #noteChange(): void {
    if (this.#isLoading) return;
    this.active.value = this.#api.activePanel?.id;
    this.isMaximised.value = this.#api.hasMaximizedGroup();
    document.documentElement.classList.toggle('has-maximised-pane', this.isMaximised.value);
    this.#options.onViewChanged();
  }

  /** dockview reports a dragged divider just as a resized window. */
  #watchSash({ target, clientX, clientY }: PointerEvent): void {
    if (!(target instanceof Element && target.matches('.dv-sash'))) return;
    const onEnd = (end: PointerEvent) => {
      const distance = Math.hypot(end.clientX - clientX, end.clientY - clientY);
      if (dragMinPx <= distance) this.#options.onRearranged();
    };
    addEventListener('pointerup', onEnd, { once: true });
  }

  /** dockview names a tab by the panel's title, so the title follows the tab's text. */
  #tabOf(pane: Pane): ITabRenderer {
    const { text, onClose } = this.#options;
    const tab = mount(<PaneTab pane={pane} text={text} onClose={onClose} />);
    let stop = () => {};
    return {
      element: tab.element,
      init: ({ api }) => {
        stop = effect(() => api.setTitle(this.#titleOf(pane)));
      },
      dispose() {
        stop();
        tab.dispose();
      },
    };
  }

  #titleOf(pane: Pane): string {
    const state = pane.isUnsaved?.value ? 'unsaved' : pane.activity?.value;
    return state ? `${labelOf(pane)} ${this.#options.text[state]}` : labelOf(pane);
  }

  #headerOf(group: DockviewGroupPanel): Mounted {
    const front = signal<Pane | undefined>(undefined);
    const header = mount(<PaneActions {...this.#options} front={front} dock={this} />);
    const update = () => {
      front.value = this.#options.panes.get(group.activePanel?.id ?? '');
    };
    let stop = () => {};
    // A loaded group gets its panels without an event.
    const init = () => {
      group.api.onDidActivePanelChange(update);
      queueMicrotask(update);
      stop = keepFrontTabInView(group.element);
    };
    const dispose = () => {
      stop();
      header.dispose();
    };
    return { ...header, init, dispose };
  }

  #pane(id: string): Pane {
    const pane = this.#options.panes.get(id);
    if (pane === undefined) throw new Error(`no pane ${id}`);
    return pane;
  }
}

interface Mounted {
  readonly element: HTMLElement;
  init(): void;
  dispose(): void;
}

function mount(view: VNode): Mounted {
  const element = document.createElement('div');
  element.className = 'dock-part';
  render(view, element);
  return { element, init() {}, dispose: () => render(null, element) };
}

/** A frame loads its page again when it is moved in the document, so the preview stays in a layer of its own. */
function panelOf(id: string, title: string): SerializedDockview['panels'][string] {
  const renderer = id === 'preview' ? 'always' : 'onlyWhenVisible';
  return { id, title, contentComponent: 'pane', renderer, minimumHeight };
}

/** An element forgets how far it is scrolled when it leaves the document. */
function contentOf({ id, element }: Pane): IContentRenderer {
  const offsets = new Map<Element, ScrollToOptions>();
  const remember = ({ target }: Event) => {
    if (target instanceof Element && target.isConnected) {
      offsets.set(target, { top: target.scrollTop, left: target.scrollLeft });
    }
  };
  const restore = () => {
    for (const [scrolled, offset] of offsets) {
      if (element.contains(scrolled)) scrolled.scrollTo(offset);
      else offsets.delete(scrolled);
    }
  };
  element.classList.add('pane');
  element.dataset['pane'] = id;
  element.addEventListener('scroll', remember, true);
  return {
    element,
    init() {},
    onShow: () => queueMicrotask(restore),
    dispose: () => element.removeEventListener('scroll', remember, true),
  };
}
