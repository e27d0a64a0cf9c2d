/** What the page knows of a panel before its file is fetched. */
interface Known {
  /** Beside others it tells of the system that opened it. */
  readonly ofOneRun?: true;
  /** Leaves the map and the bar to the hands, and covers the column only. */
  readonly modeless?: true;
  /** One panel shows both; a step from one to the other leads nowhere else. */
  readonly viewOf?: string;
  /** Opens it, and closes it. */
  readonly key?: string;
}

/**
 * All panels, in the order of their rows in the menu. A folder of `ui/panels/` has the rest of each: what
 * it shows, its row, which says where in the menu it stands, and its sentences.
 */
export const PANELS = {
  systems: {},
  learn: {},
  break: { modeless: true },
  why: { ofOneRun: true },
  feed: { ofOneRun: true, modeless: true },
  'space-time': { ofOneRun: true, modeless: true, viewOf: 'feed' },
  inspector: { ofOneRun: true, modeless: true },
  measures: { ofOneRun: true, modeless: true },
  ladder: { ofOneRun: true },
  crowd: { modeless: true },
  tunable: { ofOneRun: true },
  mistakes: { ofOneRun: true, modeless: true },
  editor: { key: 'o' },
  open: {},
  laboratory: {},
  histories: {},
  model: { ofOneRun: true },
  keys: { key: '?' },
  about: { ofOneRun: true },
  time: { key: 't', modeless: true },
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
  maker: {},
  parts: {},
  cells: {},
  decisions: { ofOneRun: true, modeless: true },
  grid: {},
  switch: {},
  cap: { ofOneRun: true, modeless: true },
  system: { ofOneRun: true, modeless: true },
  sliders: { ofOneRun: true, modeless: true },
  cases: { ofOneRun: true, modeless: true },
  bill: { ofOneRun: true, modeless: true, viewOf: 'cases' },
  payments: { ofOneRun: true, modeless: true },
} as const satisfies Record<string, Known>;

export type Panel = keyof typeof PANELS;

/** The panel that shows this one. */
export function panelOf(panel: Panel): Panel {
  const known: Known = PANELS[panel];
  return (known.viewOf as Panel | undefined) ?? panel;
}

const is =
  (what: 'ofOneRun' | 'modeless') =>
  (panel: Panel | null): boolean =>
    panel !== null && what in PANELS[panel];
export const isOfOneRun = is('ofOneRun');
export const isModeless = is('modeless');
