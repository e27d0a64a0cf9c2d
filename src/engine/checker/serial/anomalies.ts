/**
 * Defines the transaction anomalies, under the names that the Elle checker uses (VLDB 2020), and
 * the isolation levels that each anomaly rules out. The sources are Adya 1999 for G0 to G2, and
 * Cerone & Gotsman 2016 for snapshot isolation. These histories have no predicate reads, so
 * repeatable read and serializability rule out the same anomalies.
 */
import type { CycleShape } from './cycles.ts';
import { EDGE_KIND, ANTI_DEPENDENCY_MASK, isAntiDependency } from './graph.ts';
import type { DependencyEdge, CycleFilter } from './graph.ts';

/** The isolation levels, strongest first. Each level implies the next. */
export const ISOLATION_LEVELS = [
  'strict-serializable',
  'strong-session-serializable',
  'serializable',
  'snapshot-isolation',
  'read-committed',
  'read-uncommitted',
] as const;
export type IsolationLevel = (typeof ISOLATION_LEVELS)[number];

/** An anomaly that a read reveals directly, without a dependency cycle. */
export type ReadAnomaly =
  | 'G1a'
  | 'G1b'
  | 'dirty-update'
  | 'internal'
  | 'future-read'
  | 'thin-air'
  | 'duplicate-elements'
  | 'incompatible-order';

type CycleName = 'G0' | 'G1c' | 'lost-update' | 'G-single' | 'G-nonadjacent' | 'G2-item';

/**
 * The suffix that an anomaly's name gets if its cycle includes a process-order or real-time edge.
 */
export type OrderSuffix = '' | '-process' | '-realtime';

export type AnomalyName = ReadAnomaly | `${CycleName}${OrderSuffix}`;

/** For each anomaly, the strongest isolation level that permits it, or null if no level does. */
export const STRONGEST_PERMITTING_LEVEL: Readonly<Record<ReadAnomaly, IsolationLevel | null>> = {
  'thin-air': null,
  'duplicate-elements': null,
  'incompatible-order': 'read-uncommitted',
  G1a: 'read-uncommitted',
  G1b: 'read-uncommitted',
  'dirty-update': 'read-uncommitted',
  'future-read': 'read-uncommitted',
  internal: 'read-committed',
};

const { ww, wr, rw, process, realTime, rwInTime, rwInSession } = EDGE_KIND;

/** Families of cycle anomalies. Within a family, each anomaly is a special case of the next. */
const FAMILIES: readonly (readonly CycleName[])[] = [
  ['G0', 'G1c'],
  ['G-single', 'G-nonadjacent', 'G2-item'],
];
const ORDER_SUFFIXES: readonly OrderSuffix[] = ['', '-process', '-realtime'];

/**
 * A kind of dependency cycle. `counted` says whether it includes process-order or real-time edges.
 */
export interface CycleKind {
  readonly name: CycleName;
  readonly counted: OrderSuffix;
}

export interface CycleSearch extends CycleKind {
  /** The edges to follow when finding the strongly connected components for this kind of cycle. */
  readonly edgeFilter: CycleFilter;
  readonly shape: CycleShape;
  /** The strongest isolation level that permits this kind of cycle, or null if every level forbids it. */
  readonly strongestPermittingLevel: IsolationLevel | null;
}

function searchesOf(
  counted: OrderSuffix,
  orders: number,
  permittingLevel?: IsolationLevel,
): CycleSearch[] {
  const missed = rw | (orders & ANTI_DEPENDENCY_MASK);
  const writes = ww | (orders & ~ANTI_DEPENDENCY_MASK);
  const flow = writes | wr;
  const all = writes | wr | missed;
  const rows = [
    ['G0', writes, writes, false, null],
    ['G1c', wr, flow, false, 'read-uncommitted'],
    ['G-single', missed, flow, true, 'read-committed'],
    ['G-nonadjacent', missed, all, true, 'read-committed'],
    ['G2-item', missed, all, false, 'snapshot-isolation'],
  ] as const;
  return rows.map(([name, firstEdgeMask, otherEdgesMask, forbidsAdjacentRw, left]) => ({
    name,
    counted,
    edgeFilter: { edgeKindMask: firstEdgeMask | otherEdgesMask, forbidsAdjacentRw },
    shape: { firstEdgeMask, otherEdgesMask, forbidsAdjacentRw },
    strongestPermittingLevel: permittingLevel ?? left,
  }));
}

/** The searches for dependency cycles, from the most severe anomaly to the least. The last one matches any cycle. */
export const CYCLE_SEARCHES: readonly CycleSearch[] = [
  ...searchesOf('', 0),
  ...searchesOf('-process', process | rwInSession, 'serializable'),
  ...searchesOf(
    '-realtime',
    process | rwInSession | realTime | rwInTime,
    'strong-session-serializable',
  ),
];

/**
 * Returns true if every cycle of the kind `specific` is also of the kind `general`. In that case,
 * the Elle checker reports only `specific`.
 */
export function isSpecialCaseOf(specific: CycleKind, general: CycleKind): boolean {
  const family = FAMILIES.find((names) => names.includes(specific.name))!;
  return (
    family.indexOf(specific.name) <= family.indexOf(general.name) &&
    ORDER_SUFFIXES.indexOf(specific.counted) <= ORDER_SUFFIXES.indexOf(general.counted)
  );
}

export function cycleKindOf(cycle: readonly DependencyEdge[]): CycleKind {
  const kinds = cycle.reduce((all, { kind }) => all | kind, 0);
  const bySession = kinds & (process | rwInSession) ? '-process' : '';
  const counted = kinds & (realTime | rwInTime) ? '-realtime' : bySession;
  const missed = cycle.filter(({ kind }) => isAntiDependency(kind)).length;
  if (missed === 0) return { name: kinds & wr ? 'G1c' : 'G0', counted };
  if (missed === 1) return { name: 'G-single', counted };
  const isApart = cycle.every(
    ({ kind }, at) =>
      !isAntiDependency(kind) || !isAntiDependency(cycle[(at + 1) % cycle.length]!.kind),
  );
  return { name: isApart ? 'G-nonadjacent' : 'G2-item', counted };
}

export function weakerLevel(
  a: IsolationLevel | null,
  b: IsolationLevel | null,
): IsolationLevel | null {
  if (a === null || b === null) return null;
  return ISOLATION_LEVELS.indexOf(a) > ISOLATION_LEVELS.indexOf(b) ? a : b;
}

/** Returns the strongest isolation level that permits an anomaly, or null if no level does. */
export function strongestLevelPermitting(anomaly: AnomalyName): IsolationLevel | null {
  if (anomaly === 'lost-update') return 'read-committed';
  const cycle = CYCLE_SEARCHES.find(({ name, counted }) => `${name}${counted}` === anomaly);
  return cycle
    ? cycle.strongestPermittingLevel
    : STRONGEST_PERMITTING_LEVEL[anomaly as ReadAnomaly];
}

export const violatesLevel = (anomaly: AnomalyName, level: IsolationLevel): boolean =>
  weakerLevel(strongestLevelPermitting(anomaly), level) !== level;
