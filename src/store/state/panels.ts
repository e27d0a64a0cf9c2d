export interface PanelDescriptor {
  /**
   * The section of the More menu that lists this panel, if any. The 'destination' section is shown only when the page
   * header is hidden.
   */
  readonly place?: 'destination' | 'page' | 'look' | 'change' | 'test';
  /** Set if the button that opens the panel is hidden during the guided intro. */
  readonly freePlayOnly?: true;
  /** Set if, in the side-by-side view, the panel describes only the run from which it was opened. */
  readonly ofOneRun?: true;
  /** Set if the panel covers only the side column, leaving the map and toolbar usable. */
  readonly modeless?: true;
  /** Set if this panel is another view of the named panel. Switching views adds no browser history entry. */
  readonly viewOf?: string;
  readonly key?: string;
}

/** All panels, in menu order. `app/views.ts` gives each its component. */
export const PANELS = {
  // Pages, and the header's sheets
  systems: { place: 'destination' },
  learn: { place: 'destination' },
  decide: { place: 'destination' },
  editor: { place: 'change', key: 'o' },
  open: { place: 'change' },
  operate: { place: 'test', ofOneRun: true, modeless: true },
  laboratory: { place: 'test' },
  histories: { place: 'test' },
  keys: { place: 'page', key: '?' },
  about: { place: 'page', ofOneRun: true },
  more: {},
  share: {},
  interview: {},
  glossary: {},
  hall: {},
  maker: { freePlayOnly: true },
  cap: { place: 'look', ofOneRun: true, modeless: true },

  // Inspect
  why: { place: 'look', ofOneRun: true },
  ladder: { place: 'look', ofOneRun: true },
  operations: { ofOneRun: true },
  inspector: { place: 'look', freePlayOnly: true, ofOneRun: true, modeless: true },
  feed: { place: 'look', freePlayOnly: true, ofOneRun: true, modeless: true },
  'space-time': { freePlayOnly: true, ofOneRun: true, modeless: true, viewOf: 'feed' },
  measures: { place: 'look', freePlayOnly: true, ofOneRun: true, modeless: true },
  series: { ofOneRun: true, modeless: true },
  incident: { ofOneRun: true, modeless: true, viewOf: 'operate' },
  cases: { ofOneRun: true, modeless: true },
  bill: { ofOneRun: true, modeless: true, viewOf: 'cases' },
  payments: { ofOneRun: true, modeless: true },

  // Changing the run
  break: { place: 'change', freePlayOnly: true, modeless: true },
  tunable: { place: 'change', ofOneRun: true },
  elections: { place: 'change', freePlayOnly: true, ofOneRun: true },
  crowd: { place: 'change', freePlayOnly: true, modeless: true },
  switch: { place: 'change', freePlayOnly: true },
  mistakes: { place: 'change', freePlayOnly: true, ofOneRun: true, modeless: true },
  model: { place: 'test', ofOneRun: true },
  sliders: { ofOneRun: true, modeless: true },
  time: { freePlayOnly: true, key: 't', modeless: true },
  speed: {},

  // Parts of a system or lesson
  system: { ofOneRun: true, modeless: true },
  decisions: { ofOneRun: true, modeless: true },
  grid: {},
  card: {},
  intro: {},
  recap: {},
  parts: {},
  cells: {},
} as const satisfies Record<string, PanelDescriptor>;

export type PanelId = keyof typeof PANELS;

/** Released ids whose view was merged into another. */
const SUCCESSORS: Readonly<Record<string, PanelId>> = {};

/** The view that a stored id opens today, or null if there never was one. */
export function successorOf(id: string): PanelId | null {
  if (Object.hasOwn(PANELS, id)) return id as PanelId;
  return Object.hasOwn(SUCCESSORS, id) ? SUCCESSORS[id]! : null;
}

export const descriptorOf = (panel: PanelId): PanelDescriptor => PANELS[panel];

export function panelOf(panel: PanelId): PanelId {
  return (descriptorOf(panel).viewOf as PanelId | undefined) ?? panel;
}

const is =
  (what: 'ofOneRun' | 'modeless') =>
  (panel: PanelId | null): boolean =>
    panel !== null && what in PANELS[panel];
export const isOfOneRun = is('ofOneRun');
export const isModeless = is('modeless');
