export interface PanelDescriptor {
  /** Set if the panel opens above a page. Any other panel is about the run, and returns to it. */
  readonly overPage?: true;
  /** Set if, in the side-by-side view, the panel describes only the run from which it was opened. */
  readonly ofOneRun?: true;
  /** Set if the panel covers only the side column, leaving the map and toolbar usable. */
  readonly modeless?: true;
  /** Set if this panel is another view of the named panel. Switching views adds no browser history entry. */
  readonly viewOf?: string;
  readonly key?: string;
}

const INSPECT_VIEW = { ofOneRun: true, modeless: true, viewOf: 'inspect' } as const;

/** Every page, sheet and tab. `shell/views.ts` gives each its component. */
export const PANELS = {
  // Pages, and the header's sheets
  learn: {},
  cap: {},
  glossary: {},
  interview: {},
  systems: {},
  teach: {},
  tools: {},
  decide: {},
  operate: {},
  editor: { key: 'o' },
  histories: {},
  laboratory: {},
  share: { overPage: true },
  settings: { overPage: true },
  keys: { overPage: true, key: '?' },
  manual: { overPage: true },
  about: { overPage: true, ofOneRun: true },

  // Inspect
  inspect: { ofOneRun: true, modeless: true },
  why: INSPECT_VIEW,
  ladder: INSPECT_VIEW,
  cases: INSPECT_VIEW,
  bill: INSPECT_VIEW,
  operations: INSPECT_VIEW,
  payments: INSPECT_VIEW,
  inspector: INSPECT_VIEW,
  feed: INSPECT_VIEW,
  'space-time': INSPECT_VIEW,
  measures: INSPECT_VIEW,
  series: INSPECT_VIEW,
  alerts: INSPECT_VIEW,
  incident: INSPECT_VIEW,

  // Changing the run
  break: { modeless: true },
  tunable: { ofOneRun: true, modeless: true },
  elections: { ofOneRun: true, modeless: true, viewOf: 'tunable' },
  crowd: { ofOneRun: true, modeless: true, viewOf: 'tunable' },
  switch: { ofOneRun: true, modeless: true, viewOf: 'tunable' },
  mistakes: { ofOneRun: true, modeless: true, viewOf: 'tunable' },
  model: { ofOneRun: true, modeless: true, viewOf: 'tunable' },
  sliders: { ofOneRun: true, modeless: true, viewOf: 'tunable' },
  time: { key: 't', modeless: true },
  speed: {},
  work: {},

  // Parts of a system or lesson
  system: { ofOneRun: true, modeless: true },
  decisions: { ofOneRun: true, modeless: true },
  maker: {},
  intro: {},
  recap: {},
  parts: {},
  cells: {},
} as const satisfies Record<string, PanelDescriptor>;

export type PanelId = keyof typeof PANELS;

/** Released ids whose view was merged into another. */
const SUCCESSORS: Readonly<Record<string, PanelId>> = {
  card: 'cap',
  hall: 'teach',
  more: 'settings',
  open: 'work',
};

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
