/** Tracks a replica's load and its peers' responsiveness, as inputs to the policy rules. */
import { SECOND } from '../../model.ts';
import type { Micros, OperationId, ReplicaId } from '../../model.ts';
import type { PolicyConfig, ResolvedPolicyRule } from './config.ts';
import type { PolicyMeasurements } from './notes.ts';

/**
 * Counters for one interval between evaluations of the policy rules. `timelyReplies` and
 * `lateReplies` count the replies from peers. An overdue reply counts as late even before it
 * arrives.
 */
interface MonitorInterval {
  readonly since: Micros;
  requests: number;
  timelyReplies: number;
  lateReplies: number;
}

/** A replica's statistics on its own load and on its peers. Times come from its monotonic clock. */
export interface PolicyMonitor {
  /** The intervals in the averaging window, oldest first. Only the last is still being updated. */
  readonly intervals: MonitorInterval[];
  /**
   * `heardAt` holds the time at which each peer's last message arrived. `pendingRequestTimes`
   * holds, for each peer, the send time of each request that the peer has not answered.
   */
  readonly heardAt: Micros[];
  readonly pendingRequestTimes: Map<OperationId, Micros>[];
}

const intervalFrom = (since: Micros): MonitorInterval => ({
  since,
  requests: 0,
  timelyReplies: 0,
  lateReplies: 0,
});

/**
 * Creates a replica's monitor at startup. Every peer is treated as if a message from it had just
 * arrived.
 */
export const createPolicyMonitor = (replicas: number, now: Micros): PolicyMonitor => ({
  intervals: [intervalFrom(now)],
  heardAt: Array.from({ length: replicas }, () => now),
  pendingRequestTimes: Array.from({ length: replicas }, () => new Map()),
});

export const clonePolicyMonitor = ({
  intervals,
  heardAt,
  pendingRequestTimes,
}: PolicyMonitor): PolicyMonitor => ({
  intervals: intervals.map((interval) => ({ ...interval })),
  heardAt: heardAt.slice(),
  pendingRequestTimes: pendingRequestTimes.map((requests) => new Map(requests)),
});

export function countClientRequest({ intervals }: PolicyMonitor): void {
  intervals.at(-1)!.requests++;
}

export function recordPeerRequest(
  monitor: PolicyMonitor,
  to: ReplicaId,
  id: OperationId,
  now: Micros,
): void {
  if (!monitor.pendingRequestTimes[to]!.has(id)) monitor.pendingRequestTimes[to]!.set(id, now);
}

export function recordPeerReply(
  { pendingRequestTimes, intervals }: PolicyMonitor,
  { lateAfter }: PolicyConfig,
  from: ReplicaId,
  id: OperationId,
  now: Micros,
): void {
  const sentAt = pendingRequestTimes[from]!.get(id);
  if (sentAt === undefined) return;
  pendingRequestTimes[from]!.delete(id);
  intervals.at(-1)![now - sentAt > lateAfter ? 'lateReplies' : 'timelyReplies']++;
}

/**
 * Ends the current monitoring interval. Returns two averages over the recent intervals: the
 * requests per second, and the fraction of replies that were late.
 */
function closeInterval(
  { pendingRequestTimes, intervals }: PolicyMonitor,
  config: PolicyConfig,
  now: Micros,
): { readonly load: number; readonly late: number } {
  for (const requests of pendingRequestTimes) {
    for (const [id, sentAt] of requests) {
      if (now - sentAt <= config.lateAfter) break;
      requests.delete(id);
      intervals.at(-1)!.lateReplies++;
    }
  }
  const total = (of: keyof MonitorInterval): number =>
    intervals.reduce((sum, interval) => sum + interval[of], 0);
  const load = (total('requests') * SECOND) / Math.max(1, now - intervals[0]!.since);
  const late = total('lateReplies') / Math.max(1, total('lateReplies') + total('timelyReplies'));
  intervals.push(intervalFrom(now));
  if (intervals.length > config.windowIntervals) intervals.shift();
  return { load, late };
}

/** Returns the first policy rule whose conditions match, if any, and the measurements behind that choice. */
export function chooseRule(
  monitor: PolicyMonitor,
  config: PolicyConfig,
  now: Micros,
): { readonly rule: ResolvedPolicyRule | undefined; readonly seen: PolicyMeasurements } {
  const { rules, peers } = config;
  const { load, late } = closeInterval(monitor, config, now);
  const silentFor = (after: Micros): ReplicaId[] =>
    peers.filter((peer) => now - monitor.heardAt[peer]! >= after);
  const isSilent = ({ count, among, after }: NonNullable<ResolvedPolicyRule['silent']>): boolean =>
    silentFor(after).filter((peer) => among.includes(peer)).length >= count;
  const rule = rules.find(
    (candidate) =>
      load >= (candidate.minRequestsPerSecond ?? 0) &&
      late >= (candidate.minLateShare ?? 0) &&
      (!candidate.silent || isSilent(candidate.silent)),
  );
  const after =
    rule?.silent?.after ?? Math.min(...rules.map(({ silent }) => silent?.after ?? Infinity));
  const seen = {
    ...(rules.some((candidate) => candidate.minRequestsPerSecond !== undefined) && { load }),
    ...(config.tracksLateReplies && { late }),
    ...(after < Infinity && { silent: silentFor(after) }),
  };
  return { rule, seen };
}
