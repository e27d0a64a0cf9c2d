/** What `bench` measures, and the budgets. To add a row, write a file in measures/ and name it here. */
import { DOWNLOAD } from '../limits.ts';

/** Each name ends with its unit, and less is better. Null stands for a figure that could not be taken. */
export type Figures = Readonly<Record<string, number | null>>;

interface Row {
  readonly what: string;
  /** Files in measures/. Each exports `measurePage(built)` if it needs a browser, and else `measure(root)`. */
  readonly measures: readonly string[];
  /** The most that a figure may be. Other figures are only reported. */
  readonly budgets: Readonly<Record<string, number>>;
}

export const ROWS = {
  'first-load': {
    what: 'the first screen',
    measures: ['load'],
    budgets: {
      scriptKB: DOWNLOAD.firstScriptKB,
      allKB: DOWNLOAD.firstLoadKB,
      firstMessageMs: 2000,
    },
  },
  visit: {
    what: 'a first visit on a phone, with its offline copy',
    measures: ['visit'],
    budgets: {
      visitMB: DOWNLOAD.visitMB,
      saveDataMB: DOWNLOAD.saveDataVisitMB,
      requests: DOWNLOAD.visitRequests,
      deployPercent: DOWNLOAD.deployPercent,
      slowLinkMs: 4000,
    },
  },
  'slow-network': {
    what: 'each address at 400 kbit/s with 400 ms of latency',
    measures: ['slow-network'],
    budgets: { signMs: 3000, blankMs: 0, playgroundMs: 12_000, slowestPageMs: 16_000 },
  },
  frames: {
    what: 'playing through a partition',
    measures: ['frames'],
    budgets: {
      lightP95Ms: 17,
      heavyP95Ms: 34,
      twoModesP95Ms: 17,
      threeModesP95Ms: 34,
      longestTaskMs: 50,
    },
  },
  phone: {
    what: 'playing through a partition on a low-tier phone',
    measures: ['slow-phone'],
    budgets: { frameP95Ms: 34, payingFrameP95Ms: 34, figuresEveryMs: 500 },
  },
  mode: {
    what: 'another mode after five minutes of light traffic',
    measures: ['mode-switch'],
    budgets: { prefetchedMs: 100, slowestPrefetchedMs: 300, notPrefetchedMs: 1000, toggleMs: 100 },
  },
  simulation: {
    what: 'simulating partitions under AP',
    measures: ['simulation'],
    budgets: { lightMs: 1000, heavyMs: 10_000 },
  },
  seek: {
    what: 'moving through a run of a million events',
    measures: ['seek'],
    budgets: { seekP95Ms: 100, keyframesMB: 150 },
  },
  'what-if': {
    what: 'other layouts, safeguards and quorums, a minute in',
    measures: ['layouts', 'safeguards', 'quorums'],
    budgets: {
      firstLayoutMs: 500,
      allLayoutsMs: 2000,
      layoutsFrameP95Ms: 17,
      safeguardsSeconds: 2,
      stepMs: 150,
      nineCellsMs: 2000,
      allCellsMs: 5000,
      cellsFrameP95Ms: 17,
    },
  },
  requests: {
    what: 'the diagram and the list of requests after five minutes of heavy traffic',
    measures: ['requests'],
    budgets: { diagramMs: 300, openMs: 300, scrollP95Ms: 33, blankFrames: 0 },
  },
  learn: {
    what: 'a system, its exercise, the databases and the essay’s dials',
    measures: ['systems', 'exercises', 'recordings', 'dials'],
    budgets: { systemMs: 1000, tryMs: 500, databasesMs: 1000, moveP95Ms: 50, slowedMoveP95Ms: 150 },
  },
  search: {
    what: 'searching',
    measures: ['search'],
    budgets: { keyP95Ms: 50, firstResultsMs: 1000 },
  },
  explore: {
    what: 'finding a violation on the whiteboard, or proving that there is none',
    measures: ['explore'],
    budgets: {
      oneSeconds: 1,
      quorumSeconds: 1,
      localSeconds: 1,
      deposedSeconds: 10,
      repairSeconds: 10,
      raftSeconds: 10,
      searchMB: 300,
    },
  },
  'which-system': {
    what: 'finding the systems that could answer like six typed histories',
    measures: ['which-system'],
    budgets: { apSeconds: 1, primarySeconds: 1, raftSeconds: 1, lateQuorumRows: 3 },
  },
  whiteboard: {
    what: 'pressing on the whiteboard',
    measures: ['whiteboard'],
    budgets: { pressP95Ms: 50 },
  },
  ladder: {
    what: 'dragging a bar of a typed history',
    measures: ['history-drag'],
    budgets: { dragP95Ms: 50, largestP95Ms: 50 },
  },
  story: {
    what: 'the story of a shared link',
    measures: ['story'],
    budgets: { firstStepMs: 1000, allStepsSeconds: 45 },
  },
  check: {
    what: 'checking 100,000 transactions, and drawing 100,000 events',
    measures: ['lists', 'lanes'],
    budgets: { listsSeconds: 10, lanesMs: 1000 },
  },
  layout: {
    what: 'testing a layout of 3 + 3 + 3',
    measures: ['survival'],
    budgets: { tableSeconds: 5, firstAdviceSeconds: 20 },
  },
  homework: {
    what: 'running and stopping a student’s protocol, and grading 200 links',
    measures: ['own-protocol', 'runaway-code', 'grade'],
    budgets: { simulatedSecondMs: 50, stopMs: 3000, pageSeconds: 60, commandSeconds: 60 },
  },
  footprint: {
    what: 'memory after ten minutes of heavy traffic, and the processor while paused',
    measures: ['memory', 'rest'],
    budgets: { heapMB: 300, pausedPercent: 0.5 },
  },
} as const satisfies Record<string, Row>;

export type RowName = keyof typeof ROWS;

/** What was measured in one tree. An error keeps the figures that were taken before it. */
export interface Measured {
  readonly figures: Figures;
  readonly error?: string;
}

export interface Result extends Measured {
  readonly budgets: Row['budgets'];
  /** The figures that are over their budget, or were not taken. */
  readonly missed: readonly string[];
  readonly met: boolean;
  readonly against?: Measured;
}

export function judge(name: RowName, measured: Measured): Result {
  const { budgets }: Row = ROWS[name];
  const missed = Object.keys(budgets).filter(
    (figure) => (measured.figures[figure] ?? Infinity) > budgets[figure]!,
  );
  return { ...measured, budgets, missed, met: missed.length === 0 && !measured.error };
}

export function describe(name: RowName, result: Result): string {
  const { figures, budgets, missed, against, error } = result;
  const lines = Object.keys({ ...budgets, ...figures }).map((figure) => {
    const value = figures[figure];
    const then = against?.figures[figure];
    const notes = [
      figure in budgets && `at most ${budgets[figure]}`,
      missed.includes(figure) && 'missed',
      typeof then === 'number' && `was ${then}`,
      value && then && `${(value / then).toFixed(2)} times that`,
    ].filter(Boolean);
    return `${figure.padEnd(24)}${String(value ?? '-').padStart(8)}  ${notes.join(', ')}`.trimEnd();
  });
  if (error) lines.push(`not measured: ${error}`);
  if (against?.error) lines.push(`not measured at the other commit: ${against.error}`);
  return `${[`${name}: ${ROWS[name].what}`, ...lines].join('\n  ')}\n`;
}
