/**
 * Computes an upper bound on how stale a replica's data can be.
 *
 * Each replica tracks which of its writes each peer has not yet acknowledged. In every heartbeat,
 * it tells the peer: "you have all my writes up to time T". The peer gets such a T from every other
 * replica, and takes the earliest. It has everybody's writes up to that time, so the time since
 * then is the bound on its staleness.
 *
 * The bound tolerates clock skew but not clock drift. It assumes that every replica stores all
 * keys, and that no replica loses an acknowledged write.
 */
import type { Micros, ReplicaId } from '../../model.ts';
import { wouldUpdate } from './store.ts';
import type {
  UndeliveredVersion,
  DynamoConfig,
  DynamoState,
  DynamoStep,
  DynamoVersion,
} from './types.ts';

/** A time before all writes. */
export const BEFORE_ALL_WRITES: Micros = -Infinity;

export const tracksStaleness = ({ reportsStaleness, maxAge }: DynamoConfig): boolean =>
  reportsStaleness || maxAge < Infinity;

/**
 * Records that no peer has acknowledged `version` yet. Does nothing unless staleness is tracked.
 */
export function trackUndelivered(
  { state, config, monotonicNow }: DynamoStep,
  version: DynamoVersion,
  createdAt = monotonicNow,
): void {
  if (!tracksStaleness(config)) return;
  const entries = state.peers.map((owner): UndeliveredVersion => ({ owner, version, createdAt }));
  state.undelivered = [...state.undelivered, ...entries];
}

/** Records that `owner` has this version or a descendant of it. */
export function markDelivered(
  { state, config }: DynamoStep,
  owner: ReplicaId,
  version: DynamoVersion,
): void {
  if (state.undelivered.length === 0) return;
  state.undelivered = state.undelivered.filter(
    (entry) =>
      entry.owner !== owner ||
      entry.version.key !== version.key ||
      wouldUpdate(entry.version, version, config),
  );
}

/** Records that the peer `owner` has every version that it was still missing from this replica. */
export function markAllDelivered({ state }: DynamoStep, owner: ReplicaId): void {
  if (state.undelivered.length > 0)
    state.undelivered = state.undelivered.filter((entry) => entry.owner !== owner);
}

/**
 * Returns a time T, on `peer`'s clock, such that `peer` has all writes that this replica made
 * before T. Returns null if no such time is known.
 */
export function deliveryWatermarkFor(
  { state, monotonicNow, config }: DynamoStep,
  peer: ReplicaId,
): Micros | null {
  const { heartbeatSentAt, heardAt } = state.peerRoutes[peer]!;
  if (heartbeatSentAt === null) return null;
  const isForgotten = config.bug === 'debts-not-counted';
  const since = state.undelivered.reduce(
    (least, entry) =>
      entry.owner === peer && !isForgotten ? Math.min(least, entry.createdAt) : least,
    monotonicNow,
  );
  // Convert `since` from this replica's clock to the peer's. The peer's last heartbeat links the
  // two: it was sent at `heartbeatSentAt` on the peer's clock, and arrived at `heardAt` on this
  // one. This ignores network delay, so the result may be too early but never too late.
  return since === BEFORE_ALL_WRITES ? null : heartbeatSentAt + since - heardAt;
}

/**
 * Records that this replica has all writes that replica `from` made up to time `upTo`. A time
 * earlier than the recorded time is ignored.
 */
export function advanceReceivedWatermark(state: DynamoState, from: ReplicaId, upTo: Micros): void {
  state.receivedUpTo[from] = Math.max(state.receivedUpTo[from]!, upTo);
}

/**
 * Returns an upper bound on the staleness of this replica's data, or Infinity if no bound is known.
 */
export function localStalenessBound({
  state,
  monotonicNow,
}: Pick<DynamoStep, 'state' | 'monotonicNow'>): Micros {
  let least = monotonicNow;
  for (const peer of state.peers) least = Math.min(least, state.receivedUpTo[peer]!);
  return monotonicNow - least;
}
