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

/** All panels, in menu order. `ui/panels/all.ts` gives each its component. */
export const PANELS = {
  systems: { place: 'destination' },
  learn: { place: 'destination' },
  decide: { place: 'destination' },
  break: { place: 'change', freePlayOnly: true, modeless: true },
  why: { place: 'look', ofOneRun: true },
  feed: { place: 'look', freePlayOnly: true, ofOneRun: true, modeless: true },
  'space-time': { freePlayOnly: true, ofOneRun: true, modeless: true, viewOf: 'feed' },
  inspector: { place: 'look', freePlayOnly: true, ofOneRun: true, modeless: true },
  measures: { place: 'look', freePlayOnly: true, ofOneRun: true, modeless: true },
  ladder: { place: 'look', ofOneRun: true },
  crowd: { place: 'change', freePlayOnly: true, modeless: true },
  tunable: { place: 'change', ofOneRun: true },
  elections: { place: 'change', freePlayOnly: true, ofOneRun: true },
  mistakes: { place: 'change', freePlayOnly: true, ofOneRun: true, modeless: true },
  editor: { place: 'change', key: 'o' },
  open: { place: 'change' },
  operate: { place: 'test', ofOneRun: true, modeless: true },
  incident: { ofOneRun: true, modeless: true, viewOf: 'operate' },
  laboratory: { place: 'test' },
  histories: { place: 'test' },
  model: { place: 'test', ofOneRun: true },
  keys: { place: 'page', key: '?' },
  about: { place: 'page', ofOneRun: true },
  time: { freePlayOnly: true, key: 't', modeless: true },
  more: {},
  share: {},
  speed: {},
  operations: { ofOneRun: true },
  series: { ofOneRun: true, modeless: true },
  card: {},
  intro: {},
  recap: {},
  interview: {},
  glossary: {},
  hall: {},
  maker: { freePlayOnly: true },
  parts: {},
  cells: {},
  decisions: { ofOneRun: true, modeless: true },
  grid: {},
  switch: { place: 'change', freePlayOnly: true },
  cap: { place: 'look', ofOneRun: true, modeless: true },
  system: { ofOneRun: true, modeless: true },
  sliders: { ofOneRun: true, modeless: true },
  cases: { ofOneRun: true, modeless: true },
  bill: { ofOneRun: true, modeless: true, viewOf: 'cases' },
  payments: { ofOneRun: true, modeless: true },
} as const satisfies Record<string, PanelDescriptor>;

export type PanelId = keyof typeof PANELS;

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
