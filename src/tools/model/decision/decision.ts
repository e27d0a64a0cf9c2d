/** Input for choosing a consistency level (a "decision"): the user's data centres, traffic and kind of data. */
import { sum } from 'd3-array';
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import type { FailureFamily } from '../survival/table.ts';

/** The consistency levels that can be compared. The first four are the default selection. */
export const DECISION_LEVELS = [
  'RAFT',
  'SERIAL',
  'QUORUM',
  'LOCAL_QUORUM',
  'ONE',
  'TWO',
  'THREE',
  'LOCAL_ONE',
  'LOCAL_SERIAL',
  'EACH_QUORUM',
  'ALL',
] as const;
export type DecisionLevel = (typeof DECISION_LEVELS)[number];

/**
 * The kinds of data that the user can choose from. `merges` is data whose concurrent updates can be
 * merged, like a CRDT.
 */
export const DECISION_DATA_KINDS = ['money', 'stock', 'merges'] as const;

export type FailureKind =
  | 'none'
  | 'siteIsolated'
  | 'pairPartitioned'
  | 'slow'
  | 'storm'
  | 'siteLost';
/** Any kind of failure other than `none`. */
export type ActualFailureKind = Exclude<FailureKind, 'none'>;

/**
 * The assumed hours per year of each kind of failure. The two kinds of partition add up to 5 hours,
 * which equals two or three 10-minute outages a month. The permanent loss of a data centre is too
 * rare to have a typical figure, so it defaults to 0.
 */
const DEFAULT_HOURS = { siteIsolated: 3, pairPartitioned: 2, slow: 10, storm: 5, siteLost: 0 };
export const HOURS_A_YEAR = 8760;

/**
 * Default inputs for the cost estimate, in rupees unless the name gives another unit. All are assumptions, except
 * `latePenalty`, which the Reserve Bank of India sets.
 */
export const DEFAULT_PRICES = {
  margin: 2,
  neverReturnPercent: 50,
  writeAmount: 500,
  handlingMinutes: 15,
  handlingHour: 300,
  /**
   * The percentage of traffic assumed to go to busy (contended) keys. Only that traffic has
   * conflicts.
   */
  busyKeysPercent: 0.1,
  /** Percentage of timed-out payments whose debit is refunded a day late. */
  latePercent: 1,
  latePenalty: 100,
  machineMonth: 25_000,
  /** The yearly cost of the proposed change of layout, not counting its machines. */
  changeYear: 0,
};
export type Prices = Readonly<typeof DEFAULT_PRICES>;

export const DECISION_LIMITS = {
  sites: 16,
  /**
   * The maximum number of replicas and data centres together. The simulated scenario needs one site
   * for each of them, and a scenario can have at most 64 sites.
   */
  nodes: 64,
  replicas: 9,
  rate: 1_000_000,
  roundTripMs: 1000,
  deadlineMin: 10_000,
  deadline: 5 * SECOND,
  keys: 1_000_000_000,
  /** With more data centres than this, partitions between each pair of them are not simulated by default. */
  sitesWithPairs: 4,
} as const;

/** Assumed round trip between two replicas of one data centre. */
export const LOCAL_ROUND_TRIP_MS = 0.5;
/** The longest plausible round trip within one site. */
export const MAX_LOCAL_ROUND_TRIP_MS = 5;

export interface DecisionSite {
  /** The data centre's name; it need not be a known city. */
  readonly id: string;
  /**
   * The number of replicas. It is 0 for a site that has only clients, which then use the nearest
   * replicas.
   */
  readonly replicas: number;
  /** Requests per second from this data centre's clients; 0 if it only hosts replicas. */
  readonly rate: number;
  /** True if the data centre is in India. If this field is omitted, the data centre's name decides. */
  readonly inIndia?: boolean;
}

export interface LayoutSize {
  readonly sites: number;
  readonly sitesWithReplicas: number;
}

/**
 * The system for which a consistency level is to be chosen: its data centres, traffic, kind of
 * data, failures and prices.
 */
export interface DecisionInput {
  readonly data: (typeof DECISION_DATA_KINDS)[number];
  readonly deadline: Micros;
  readonly sites: readonly DecisionSite[];
  /** Symmetric matrix of round-trip times, indexed like `sites`. The diagonal is within one data centre. */
  readonly roundTripsMs: readonly (readonly number[])[];
  readonly levels: readonly DecisionLevel[];
  readonly allPairs: boolean;
  /** If true, only data centres in India hold replicas. */
  readonly keepInIndia?: boolean;
  /**
   * The number of keys over which the real traffic is spread. By default each key gets a request
   * about every 2 s.
   */
  readonly keys?: number;
  /** Machine capacity: a standalone machine serves `rate` requests per second at `busyPercent` utilization. */
  readonly machine: { readonly rate: number; readonly busyPercent: number };
  /** True if the user entered `machine`, even if it equals the default. */
  readonly ownMachine?: boolean;
  /**
   * The kind of failure that the system must survive. If it is absent, surviving the loss of any
   * one machine is preferred but not required.
   */
  readonly survive?: FailureFamily;
  readonly hours: Readonly<Record<ActualFailureKind, number>>;
  /**
   * The size of the layout for which the user entered `hours`. It is present only if the layout has
   * changed since then. It is needed to scale the hours, because a larger layout fails more often.
   *
   * A saved file has the hours as entered. A `DecisionInput` has them already scaled to the current
   * layout.
   */
  readonly hoursFor?: LayoutSize;
  readonly prices: Prices;
}

/** `DecisionInput` as written in a file: a round trip may also be null (use the reverse direction's) or 'estimate'. */
export interface DecisionFile extends Omit<DecisionInput, 'roundTripsMs'> {
  readonly version: 1;
  readonly kind: 'decision';
  readonly roundTripsMs?: readonly (readonly (number | null | 'estimate')[])[];
}

export const DEFAULT_SITE = { replicas: 3, rate: 10 };

export const DEFAULT_DECISION = {
  version: 1,
  kind: 'decision',
  data: 'money',
  deadline: SECOND,
  sites: ['Mumbai', 'Delhi', 'Bengaluru'].map((id) => ({ id, ...DEFAULT_SITE })),
  roundTripsMs: [
    [null, 30, 25],
    [30, null, 40],
    [25, 40, null],
  ],
  levels: DECISION_LEVELS.slice(0, 4),
  allPairs: false,
  // Each machine handles 2,500 requests a second while 50% busy, which implies 200 µs of work per request.
  machine: { rate: 2500, busyPercent: 50 },
  hours: DEFAULT_HOURS,
  prices: DEFAULT_PRICES,
} satisfies DecisionFile;

/** The start and end of the failure in each simulated run. */
export const FAILURE_PERIOD = { from: 5 * SECOND, to: 20 * SECOND };
/**
 * The earliest time from which availability and latency are measured. By then the failure has been
 * detected.
 */
export const MEASUREMENT_START = 8 * SECOND;
/**
 * The time at which the machines of a lost data centre are destroyed. The data centre is cut off
 * earlier, at the start of the failure, so that unreplicated writes can accumulate. If both
 * happened at once, only writes in flight could be lost, and the light simulated traffic seldom has
 * one.
 */
export const SITE_DESTROYED_AT = 8 * SECOND;
/** A city counts as served if at least this share of its reads, and of its writes, is answered. */
export const MIN_SERVED_SHARE = 0.5;
/** The latest time at which a simulated run of one consistency level under one failure ends. */
export const GRID_RUN_END = 25 * SECOND;
/** Number of seeds for a quick preliminary result. The final result uses `FINAL_RUN_COUNT` seeds. */
export const PRELIMINARY_RUN_COUNT = 4;
export const FINAL_RUN_COUNT = 20;

export const totalRateOf = ({ sites }: DecisionInput): number => sum(sites, ({ rate }) => rate);

/**
 * Returns true if the user supplied this part of the input, which is assumed if it differs from its
 * default. Checking for its presence would not work, because a saved file includes the defaults
 * too. `machine` also counts as supplied if `ownMachine` is set.
 */
export const isUserSupplied = (
  decision: Omit<DecisionInput, 'roundTripsMs'>,
  part: 'machine' | 'hours' | 'prices',
): boolean =>
  (part === 'machine' && decision.ownMachine === true) ||
  Object.entries(DEFAULT_DECISION[part]).some(
    ([name, usual]) => (decision[part] as Readonly<Record<string, number>>)[name] !== usual,
  );

/**
 * Returns true if the user supplied prices or hours of failure. Costs are reported by default only
 * in that case.
 */
export const hasUserCostInputs = (decision: DecisionInput): boolean =>
  isUserSupplied(decision, 'prices') || isUserSupplied(decision, 'hours');

/** Returns true if the partitions between each pair of data centres are simulated. */
export const simulatesPairPartitions = ({ allPairs, sites }: DecisionInput): boolean =>
  allPairs || sites.length <= DECISION_LIMITS.sitesWithPairs;

/** Returns a machine's service time per message, derived from its stated capacity. */
export const serviceMicrosOf = ({ machine }: DecisionInput): Micros =>
  Math.ceil((machine.busyPercent * SECOND) / 100 / machine.rate);
