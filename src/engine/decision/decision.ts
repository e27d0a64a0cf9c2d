/** A decision: the data centres, traffic and data for which a consistency level is to be chosen. */
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import type { FailureKind } from '../scenario/failures.ts';

/** The first four are compared unless others are asked for. */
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

export const DECISION_DATA = ['money', 'stock', 'merges'] as const;

export type TroubleKind = Exclude<FailureKind, 'none'>;

/** Assumed hours a year. The two kinds of partition add up to two or three a month, of ten minutes each. */
export const DEFAULT_HOURS = { off: 3, apart: 2, slow: 10, storm: 5 };
export const HOURS_A_YEAR = 8760;

/** In rupees, unless the name says otherwise. All are assumed, except `latePenalty`, which RBI sets. */
export const DEFAULT_PRICES = {
  margin: 2,
  neverReturnPercent: 50,
  writeAmount: 500,
  handlingMinutes: 15,
  handlingHour: 300,
  /** The share of real traffic on keys as busy as those of the runs. Only such keys lose writes. */
  busyKeysPercent: 0.1,
  /** The share of timed-out payments whose debit is reversed a day late. */
  latePercent: 1,
  latePenalty: 100,
  machineMonth: 25_000,
};
export type Prices = Readonly<typeof DEFAULT_PRICES>;

export const DECISION_LIMITS = {
  sites: 16,
  /** Each replica and each data centre is a site of the scenario, which has room for 64. */
  nodes: 64,
  replicas: 9,
  rate: 1_000_000,
  roundTripMs: 1000,
  deadlineMin: 10_000,
  deadline: 5 * SECOND,
  keys: 1000,
  /** With more data centres than this, pairs are run only on request. */
  sitesWithPairs: 4,
} as const;

/** Assumed round trip between two replicas of one data centre. */
export const LOCAL_ROUND_TRIP_MS = 0.5;

export interface DecisionSite {
  /** Any name. */
  readonly id: string;
  readonly replicas: number;
  /** Requests a second from its clients; 0 for a site that only holds replicas. */
  readonly rate: number;
}

export interface DecisionInput {
  readonly data: (typeof DECISION_DATA)[number];
  readonly deadline: Micros;
  readonly sites: readonly DecisionSite[];
  /** Symmetric, in the order of `sites`. The diagonal is the round trip within a data centre. */
  readonly roundTripsMs: readonly (readonly number[])[];
  readonly levels: readonly DecisionLevel[];
  readonly allPairs: boolean;
  /** The number of keys in the runs. Absent means that each is asked for every 2 s. */
  readonly keys?: number;
  /** One machine on its own serves `rate` requests a second when it is `busyPercent` busy. */
  readonly machine: { readonly rate: number; readonly busyPercent: number };
  readonly hours: Readonly<Record<TroubleKind, number>>;
  readonly prices: Prices;
}

/** A decision as it is written. A round trip may be null (the other direction is known) or left to an estimate. */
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
  // 200 µs a message.
  machine: { rate: 2500, busyPercent: 50 },
  hours: DEFAULT_HOURS,
  prices: DEFAULT_PRICES,
} satisfies DecisionFile;

export const FAILURE_SPAN = { from: 5 * SECOND, to: 20 * SECOND };
/** Availability and latency count from here, when elections and failure detection are over. */
export const SETTLED_AT = 8 * SECOND;
export const GRID_RUN_END = 25 * SECOND;
/** Seeds from 1 to this give a first look, and to `DECISION_RUNS` the result. */
export const FIRST_LOOK_RUNS = 4;
export const DECISION_RUNS = 20;

export const sumBy = <T>(items: readonly T[], value: (item: T, index: number) => number): number =>
  items.reduce((sum, item, index) => sum + value(item, index), 0);

/** The time that a machine works on one message. */
export const serviceMicrosOf = ({ machine }: DecisionInput): Micros =>
  Math.ceil((machine.busyPercent * SECOND) / 100 / machine.rate);
