/** Panel metadata that is available before the panel's code is loaded. */
interface Known {
  /** Set if, in a comparison, the panel is about the run that opened it. */
  readonly ofOneRun?: true;
  /** Set if the panel covers only the side column, leaving the map and toolbar usable. */
  readonly modeless?: true;
  /** Id of the panel that this one is a view of. Switching between them is not a navigation. */
  readonly viewOf?: string;
  /** Keyboard shortcut that toggles the panel. */
  readonly key?: string;
}

/** All panels, in menu order. Each has a folder in `ui/panels/` with its component, menu row and messages. */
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

/** The panel that hosts this one as a view, or the panel itself. */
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
