/**
 * Computes from heartbeats how stale a replica can be. Tolerates clock skew but not drift. Assumes that every replica
 * stores all keys, loses no acknowledged write and tracks who has received its writes.
 */
import type { Micros, ReplicaId } from '../../model.ts';
import { supersedes } from './store.ts';
import type {
  UndeliveredVersion,
  DynamoConfig,
  DynamoState,
  DynamoStep,
  DynamoVersion,
} from './types.ts';

/** A time before all writes. */
export const NEVER: Micros = -Infinity;

export const tracksStaleness = ({ reportsStaleness, maxAge }: DynamoConfig): boolean =>
  reportsStaleness || maxAge < Infinity;

export function trackUndelivered(
  { state, config, monotonicNow }: DynamoStep,
  version: DynamoVersion,
  createdAt = monotonicNow,
): void {
  if (!tracksStaleness(config)) return;
  const debts = state.peers.map((owner): UndeliveredVersion => ({ owner, version, createdAt }));
  state.undelivered = [...state.undelivered, ...debts];
}

/** Records that `owner` has this version or a descendant of it. */
export function markDelivered(
  { state, config }: DynamoStep,
  owner: ReplicaId,
  version: DynamoVersion,
): void {
  if (state.undelivered.length === 0) return;
  state.undelivered = state.undelivered.filter(
    (debt) =>
      debt.owner !== owner ||
      debt.version.key !== version.key ||
      supersedes(debt.version, version, config),
  );
}

export function markAllDelivered({ state }: DynamoStep, owner: ReplicaId): void {
  if (state.undelivered.length > 0)
    state.undelivered = state.undelivered.filter((debt) => debt.owner !== owner);
}

/**
 * Returns a time T, on `peer`'s clock, such that `peer` has all writes that this replica made before T. Null if
 * unknown.
 */
export function upToFor(
  { state, monotonicNow, config }: DynamoStep,
  peer: ReplicaId,
): Micros | null {
  const { heartbeatSentAt, heardAt } = state.peerRoutes[peer]!;
  if (heartbeatSentAt === null) return null;
  const isForgotten = config.bug === 'debts-not-counted';
  const since = state.undelivered.reduce(
    (least, debt) =>
      debt.owner === peer && !isForgotten ? Math.min(least, debt.createdAt) : least,
    monotonicNow,
  );
  // Convert `since` to the peer's clock. The conversion ignores network delay, so the result may be too early but never
  // too late.
  return since === NEVER ? null : heartbeatSentAt + since - heardAt;
}

/**
 * Records that this replica has all writes that replica `from` made up to time `upTo`. Ignores an earlier time than the
 * one already recorded.
 */
export function recordUpTo(state: DynamoState, from: ReplicaId, upTo: Micros): void {
  state.receivedUpTo[from] = Math.max(state.receivedUpTo[from]!, upTo);
}

/** Upper bound on the staleness of this replica's data; Infinity if unknown. */
export function ageHere({
  state,
  monotonicNow,
}: Pick<DynamoStep, 'state' | 'monotonicNow'>): Micros {
  let least = monotonicNow;
  for (const peer of state.peers) least = Math.min(least, state.receivedUpTo[peer]!);
  return monotonicNow - least;
}
