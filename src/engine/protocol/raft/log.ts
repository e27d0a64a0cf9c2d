/**
 * Raft's replicated log (§5.3). Index 0 holds the initial configuration, so that the other indices
 * match the paper's. Compaction (§7) drops a prefix of the log. It keeps the last entry of that
 * prefix, because the AppendEntries consistency check needs it.
 *
 * Cloning takes constant time. Clones share one append-only array, and each clone reads only up to
 * its own length.
 */
import type { ReplicaId, Request } from '../../model.ts';

export type RaftEntry =
  | {
      readonly term: number;
      readonly kind: 'configuration';
      readonly members: readonly ReplicaId[];
      /** The new voters during joint consensus (§6). */
      readonly next?: readonly ReplicaId[];
      /**
       * The sequence number of the operator's request for this membership change, if there was such
       * a request. It orders competing requests.
       */
      readonly order?: number;
    }
  | { readonly term: number; readonly kind: 'no-op' }
  | { readonly term: number; readonly kind: 'command'; readonly request: Request };

export interface RaftLog {
  /** The entries from index `first` on. Shared with clones, so ignore any entries past `length`. */
  entries: RaftEntry[];
  first: number;
  /** The index of the last entry, plus 1. This length includes compacted entries and entry 0. */
  length: number;
}

const NO_ENTRIES: readonly RaftEntry[] = [];

export const createLog = (first = 0): RaftLog => ({ entries: [], first, length: first });
export const cloneLog = (log: RaftLog): RaftLog => ({ ...log });
export const lastIndex = (log: RaftLog): number => log.length - 1;

export function entryAt(log: RaftLog, index: number): RaftEntry | undefined {
  return index < log.length ? log.entries[index - log.first] : undefined;
}

/** Returns the term of the entry at `index`, or -1 if the log has no such entry. */
export function termAt(log: RaftLog, index: number): number {
  return entryAt(log, index)?.term ?? -1;
}

/**
 * Returns true if the log has an entry with this index and term. Compacted entries are committed,
 * so they always match.
 */
export function matchesLogAt(log: RaftLog, index: number, term: number): boolean {
  return index < log.first || termAt(log, index) === term;
}

export function appendEntry(log: RaftLog, entry: RaftEntry): void {
  const retained = log.length - log.first;
  // Clones of a log share the `entries` array, so it may hold items beyond this log's end. That
  // happens if a clone has appended to it, or if this log was truncated. In that case, copy this
  // log's part before appending.
  if (log.entries.length !== retained) log.entries = log.entries.slice(0, retained);
  log.entries.push(entry);
  log.length++;
}

export function truncateFrom(log: RaftLog, index: number): void {
  log.length = index;
}

export function entriesFrom(log: RaftLog, from: number, limit = Infinity): readonly RaftEntry[] {
  if (from >= log.length || limit <= 0) return NO_ENTRIES;
  return log.entries.slice(from - log.first, Math.min(log.length, from + limit) - log.first);
}

/**
 * Returns the first index that has the same term as the entry at `index`. A follower sends it to
 * the leader as a conflict hint (§5.3).
 */
export function firstIndexOfTerm(log: RaftLog, index: number): number {
  const term = termAt(log, index);
  let first = index;
  while (termAt(log, first - 1) === term) first--;
  return first;
}

/**
 * Returns the last index, at or before `index`, whose entry has this `term`. Returns -1 if there is
 * none.
 */
export function lastIndexOfTerm(log: RaftLog, index: number, term: number): number {
  let last = Math.min(index, lastIndex(log));
  // Search backwards. Terms never decrease along a log, so the search can stop at `term` or below.
  while (termAt(log, last) > term) last--;
  return termAt(log, last) === term ? last : -1;
}
