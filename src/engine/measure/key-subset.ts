/**
 * Computes the measures of a run for a subset of one service's keys, by recounting them from the
 * history.
 */
import type { OperationRecord } from '../history/history.ts';
import type { Micros, OperationId } from '../model.ts';
import { isAnswered } from '../history/history.ts';
import { haveReplicasConverged } from './convergence.ts';
import { measureDivergence, countPendingHints } from './divergence.ts';
import { MAX_LISTED_STALE_READS } from './traffic-meter.ts';
import { FRESHNESS_WINDOW } from './freshness.ts';
import { nearestRankQuantile } from './latency.ts';
import { OPERATION_FLAG } from './measures.ts';
import type { Availability, LatencySummary, Measures } from './measures.ts';
import type { Measurer } from './measurer.ts';
import { recountReachabilityPeriods } from './series.ts';
import type { IndexedScenario } from './world.ts';
import { isInSubset } from './subset.ts';
import type { KeySubset } from './subset.ts';

/** Restricts the scenario description (`IndexedScenario`) to the subset's keys, keeping service indices unchanged. */
const worldOf = (world: IndexedScenario, { service, has }: KeySubset): IndexedScenario => ({
  ...world,
  services: world.services.map((candidate) => ({
    ...candidate,
    keys: candidate.name === service ? candidate.keys.filter(has) : [],
  })),
});

/** Returns the metrics for a subset of keys. Message counts, samples and convergence still cover all keys. */
export function measureKeySubset(measurer: Measurer, now: Micros, subset: KeySubset): Measures {
  const all = measurer.measures(now);
  const watched = measurer.attached();
  const { history } = watched;
  const { merges, wallets } = measurer.world;
  const world = worldOf(measurer.world, subset);
  const marks: number[] = [];
  const own = history.records.filter((record, at) => {
    const isOwn = isInSubset(subset, record);
    if (isOwn) marks.push(all.marks[at]!);
    return isOwn;
  });
  const has = (mark: keyof typeof OPERATION_FLAG) => (_: unknown, at: number) =>
    (marks[at]! & OPERATION_FLAG[mark]) > 0;
  const closed = own.filter(({ outcome }) => outcome !== null);
  const stale = own
    .filter(has('stale'))
    .map(({ id }) => ({ read: id, ...measurer.staleness(id)! }));
  const recentReads = own.filter(
    (record) =>
      hasReadResult(record) &&
      record.finishedAt > now - FRESHNESS_WINDOW &&
      // Staleness is not defined for a CRDT, unless it is a merging wallet.
      (!merges?.(record.service, record.op.key) || wallets?.get(record.service, record.op.key)),
  );
  const concerns = (id: OperationId): boolean => {
    const operation = history.operation(id);
    return operation !== undefined && isInSubset(subset, operation);
  };
  const violations = all.violations.filter(({ blame }) => concerns(blame));
  const since = violations.filter(({ inherited, time }) => !inherited && time >= all.epoch.since);
  const judged = (verdict: Measures['verdict'], found: readonly unknown[]): Measures['verdict'] =>
    found.length > 0 ? 'violated' : verdict === 'violated' ? 'ok' : verdict;
  const ended = (outcome: OperationRecord['outcome']): number =>
    own.filter((record) => record.outcome === outcome).length;
  return {
    ...all,
    operations: {
      invoked: own.length,
      ok: ended('ok'),
      declined: ended('declined'),
      failed: ended('failed'),
      unknown: ended('unknown') + ended(null),
    },
    byPlace: all.byPlace.map((_, place) =>
      countOf(closed.filter((record) => record.place === place)),
    ),
    ...recountReachabilityPeriods(measurer.world, all.periods, closed),
    formal: {
      total: countOf(own.filter(has('total'))),
      sticky: countOf(own.filter(has('sticky'))),
      majority: countOf(own.filter(has('majority'))),
    },
    verdict: judged(all.verdict, violations),
    underRule: judged(
      all.underRule,
      violations.filter(({ inherited }) => !inherited),
    ),
    violations,
    epoch: { ...all.epoch, verdict: judged(all.epoch.verdict, since), violations: since.length },
    staleReads: stale.length,
    stale: {
      reads: stale.length,
      worstK: stale.reduce((worst, { k }) => Math.max(worst, k), 0),
      worstT: stale.reduce((worst, { t }) => Math.max(worst, t), 0),
      latest: stale.slice(-MAX_LISTED_STALE_READS),
    },
    latency: { read: latencyOf(own, true), write: latencyOf(own, false) },
    freshness: {
      fresh: recentReads.filter(({ id }) => measurer.staleness(id) === undefined).length,
      reads: recentReads.length,
    },
    divergence: measureDivergence(world, watched),
    hints: countPendingHints(
      world,
      watched,
      (service, key) => service === subset.service && subset.has(key),
    ),
    agree: haveReplicasConverged(world, watched),
    lostWrites: all.lostWrites.filter(({ version }) => concerns(version)),
    ...measurer.merged((service, key) => service === subset.service && subset.has(key)),
    marks: Uint8Array.from(marks),
  };
}

const countOf = (closed: readonly OperationRecord[]): Availability => ({
  answered: closed.filter(isAnswered).length,
  closed: closed.length,
});

/**
 * Returns true for a successful read or a declined payment, both of which return a value that could
 * be stale.
 */
const hasReadResult = ({ op, outcome, seen }: OperationRecord): boolean =>
  seen !== undefined && (outcome === 'declined' || (outcome === 'ok' && op.f === 'read'));

function latencyOf(own: readonly OperationRecord[], reads: boolean): LatencySummary {
  const took = Float64Array.from(
    own.filter(({ op, outcome }) => outcome === 'ok' && (op.f === 'read') === reads),
    ({ invokedAt, finishedAt }) => finishedAt - invokedAt,
  ).sort();
  const of = (share: number): number | null => nearestRankQuantile(took, share);
  return { count: took.length, p50: of(0.5), p90: of(0.9), p99: of(0.99), max: of(1) };
}
