/**
 * Defines what counts as a lost write: a write is lost if it was confirmed to its client, and no
 * replica's value includes it any more.
 *
 * A value includes the write that made it and, transitively, every write that this write was built
 * on (ancestry.ts). So once the replicas agree, the lost payments are exactly the confirmed
 * payments that are missing from the balance. An update that had read a lost write brings that
 * write back when it is stored, but a blind write (a write that reads nothing) cannot. Each attempt
 * of a retried update is built on the version that this attempt read (attempts.ts), and a value
 * that includes any of the attempts includes the write.
 *
 * This file decides whether a write is lost, and meter.ts decides when to check. If a replicated
 * log has forked, rollbacks.ts decides instead, and only the winning branch counts.
 */
import type { OperationRecord } from '../../history/history.ts';
import type { PropagationTracker } from '../propagation.ts';
import type { VersionTimestamps } from '../stamps.ts';
import type { LiveRunState, World } from '../world.ts';
import type { ReplicaHoldings } from './holdings.ts';
import type { ModeSwitches } from './mode-switches.ts';

/**
 * Returns true for a confirmed write that another write could replace. That excludes writes to a
 * CRDT, which merges them, and writes that went through a log, which orders them.
 */
export const canBeLost = (write: OperationRecord, world: World, switches: ModeSwitches): boolean =>
  write.outcome === 'ok' &&
  write.op.f !== 'read' &&
  !world.merges?.(write.service, write.op.key) &&
  !switches.wentThroughLog(write);

/** The state that is needed to decide whether a write is lost. */
export interface LossEvidence {
  readonly holdings: ReplicaHoldings;
  readonly stamps: VersionTimestamps;
  readonly propagation: PropagationTracker;
  readonly watched: LiveRunState;
}

/**
 * Decides whether a write is lost. The write must satisfy `canBeLost`. The result is `undecided` if
 * no live replica includes the write now, but some replica might later.
 */
export function judgeWriteLoss(
  write: OperationRecord,
  evidence: LossEvidence,
): 'kept' | 'undecided' | 'lost' {
  const { holdings, stamps } = evidence;
  if (holdings.include(write)) return 'kept';
  const held = holdings.heldVersions(holdings.slotsOf(write), write.op.key);
  // Wait if a crashed replica had the write, because that replica may restart with it, and a later
  // update may build on it.
  if (held.length === 0 || holdings.crashedWith(write)) return 'undecided';
  // If every replica holds a later timestamp, the write is lost, because a late copy of it would be
  // rejected everywhere.
  const attempts = holdings.attempts.of(write.id);
  if (held.every((version) => attempts.every((own) => stamps.beats(version, own)))) return 'lost';
  return mayStillArrive(write, evidence) ? 'undecided' : 'lost';
}

/**
 * Returns true if a message in flight, a hint or a crashed replica's disk may still have a copy of
 * the write.
 */
function mayStillArrive(write: OperationRecord, evidence: LossEvidence): boolean {
  const { holdings, propagation, watched } = evidence;
  if (propagation.carriersOf(write.id).some(({ status }) => status === 'flying')) return true;
  const replicas = holdings.slotsOf(write).map((slot) => watched.replicas[slot]!);
  if (replicas.some(({ state }) => !state)) return true;
  // The hint is usually among the newest on one replica. Search all lists together from their ends,
  // so that the long lists of the other replicas are not read in full.
  const hintLists = replicas.map(({ state, protocol }) => protocol.hintsFor(state!));
  const longest = Math.max(...hintLists.map(({ length }) => length));
  for (let age = 1; age <= longest; age++) {
    if (hintLists.some((hints) => hints.at(-age)?.version.value.id === write.id)) return true;
  }
  return false;
}
