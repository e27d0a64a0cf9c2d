/**
 * Implements log compaction (§7, dissertation 5). A replica replaces a prefix of its log with a
 * snapshot. If a follower needs entries that the leader has compacted, the leader sends it the
 * snapshot. As a simplification, a snapshot is taken instantly and sent in one message.
 */
import type { OperationId, ReplicaId } from '../../model.ts';
import { followLeader } from './append-entries.ts';
import { entriesFrom, entryAt, termAt } from './log.ts';
import type { RaftEntry } from './log.ts';
import type { RaftMessage, HeartbeatRound, RaftSnapshot } from './messages.ts';
import { configurationAt } from './membership.ts';
import { applyCommitted } from './replicate.ts';
import { voteToPersist } from './state.ts';
import type { RaftContext, LeaderState, RaftState } from './state.ts';

export const operationIdOfEntry = (entry: RaftEntry | undefined): OperationId =>
  entry?.kind === 'command' ? entry.request.id : 0;

/**
 * Appends `ids` as a new chunk to `earlier`, a list of ids stored in chunks, and returns the new
 * list. Trailing chunks that are no larger than the new chunk are merged into it. This keeps the
 * number of chunks small, while most of them stay shared with `earlier`.
 */
export function appendIdChunk(
  earlier: RaftSnapshot['operations'],
  ids: readonly OperationId[],
): RaftSnapshot['operations'] {
  const chunks = earlier.slice();
  let added = ids;
  while ((chunks.at(-1)?.length ?? Infinity) <= added.length) added = chunks.pop()!.concat(added);
  return [...chunks, added];
}

/**
 * Returns the operation ids of the log entries up to `index`, in chunks that successive snapshots
 * can share.
 */
export function operationIdsUpTo(
  { compacted, log }: RaftState,
  index: number,
): RaftSnapshot['operations'] {
  const from = compacted.reduce((count, { length }) => count + length, 0);
  const added = Array.from({ length: index + 1 - from }, (_, at) =>
    operationIdOfEntry(entryAt(log, from + at)),
  );
  return appendIdChunk(compacted, added);
}

/**
 * Returns a snapshot of the applied state. Returns null only if an injected bug has removed applied
 * entries from the log.
 */
export function takeSnapshot(
  state: RaftState,
  { config, machine }: RaftContext,
): RaftSnapshot | null {
  const index = state.lastApplied;
  const last = entryAt(state.log, index);
  if (!last) return null;
  const configuration = configurationAt(state, index);
  const sessions = config.bug === 'snapshot-without-sessions' ? [] : [...state.sessions];
  return {
    index,
    last,
    configuration,
    machine: machine.snapshot(state.machine),
    sessions,
    epoch: state.epoch,
    operations: operationIdsUpTo(state, index),
    rejected: state.rejected,
  };
}

/** Persists a snapshot record, which replaces the whole journal. */
function persistSnapshot(
  state: RaftState,
  { config, out }: RaftContext,
  snapshot: RaftSnapshot,
  wait: boolean,
): void {
  const { term, log } = state;
  const { first } = log;
  const votedFor = voteToPersist(state, config);
  const entries = entriesFrom(log, first);
  out.persist({ kind: 'snapshot', term, votedFor, snapshot, first, entries }, wait);
}

/**
 * Replaces the older half of a long log with a snapshot. The rest is kept for lagging followers, as
 * in etcd. The replica does not wait for the snapshot to be synced. The old entries stay on disk
 * until then, so a crash loses nothing.
 */
export function compactLog(state: RaftState, context: RaftContext): void {
  const { log, lastApplied } = state;
  const { snapshotAfter } = context.config;
  if (lastApplied - log.first < snapshotAfter) return;
  const snapshot = takeSnapshot(state, context);
  if (!snapshot) return;
  const first = lastApplied - Math.floor(snapshotAfter / 2);
  state.settled = snapshot.configuration;
  state.compacted = snapshot.operations;
  log.entries = entriesFrom(log, first).slice();
  log.first = first;
  context.out.note({ kind: 'compacted', index: first });
  persistSnapshot(state, context, snapshot, false);
}

/** Sends a snapshot without awaiting a reply. A lost snapshot is resent when the follower rejects the next append. */
export function sendSnapshot(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
  to: ReplicaId,
): void {
  const snapshot = takeSnapshot(state, context);
  if (!snapshot) return;
  const { index } = snapshot;
  const progress = lead.progress[to]!;
  progress.next = index + 1;
  progress.probing = true;
  context.out.note({ kind: 'sent-snapshot', to, index });
  context.out.send(to, snapshotMessage(state, context, snapshot, lead.round));
}

export const snapshotMessage = (
  state: RaftState,
  { machine }: RaftContext,
  snapshot: RaftSnapshot,
  round: HeartbeatRound,
): Extract<RaftMessage, { kind: 'install-snapshot' }> => ({
  kind: 'install-snapshot',
  term: state.term,
  round,
  snapshot,
  ids: machine.versions(state.machine).map(({ value }) => value.id),
  serves: 0,
});

/** Handles InstallSnapshot (Figure 13). Keeps the existing log if it contains the snapshot's last entry. */
export function onInstallSnapshot(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  { term, round, snapshot, serves }: Extract<RaftMessage, { kind: 'install-snapshot' }>,
): void {
  const { index, last } = snapshot;
  const old = term < state.term;
  if (!old) {
    followLeader(state, context, from, term);
    if (index > state.commitIndex) {
      if (termAt(state.log, index) !== last.term) {
        context.out.note({ kind: 'installed-snapshot', index });
        installSnapshot(state, context, snapshot);
      }
      state.commitIndex = index;
      applyCommitted(state, context);
    }
  }
  context.out.send(from, {
    kind: 'append-entries-reply',
    term: state.term,
    round,
    index,
    // If the snapshot is from an old term, mark the reply as a refusal. The reply's higher term
    // would normally reveal the failure. But the sender may since have become the leader of that
    // higher term, and would then take the reply for a success.
    refused: old ? { conflictTerm: -1, conflictIndex: state.log.length } : null,
    copied: true,
    serves,
  });
}

/**
 * Replaces the replica's log and state machine state with `snapshot`, and persists the snapshot.
 */
export function installSnapshot(
  state: RaftState,
  context: RaftContext,
  snapshot: RaftSnapshot,
): void {
  const { index, last, configuration, machine, sessions } = snapshot;
  Object.assign(state.log, { entries: [last], first: index, length: index + 1 });
  state.machine = context.machine.restore(machine);
  state.sessions.clear();
  for (const [client, session] of sessions) state.sessions.set(client, session);
  state.lastApplied = index;
  state.configuration = configuration;
  state.settled = configuration;
  state.compacted = snapshot.operations;
  state.rejected = snapshot.rejected;
  persistSnapshot(state, context, snapshot, true);
}
