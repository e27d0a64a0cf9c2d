/**
 * The replicated log (§5.3). Index 0 holds the bootstrap configuration, so indices match the paper's. Compaction
 * (§7) drops a prefix but keeps its last entry, for the consistency check. Clones share the append-only array and
 * each reads only up to its own length, so cloning is O(1).
 */
import type { ReplicaId, Request } from '../../model.ts';

export type RaftEntry =
  | {
      readonly term: number;
      readonly kind: 'configuration';
      readonly members: readonly ReplicaId[];
      /** The new voters during joint consensus (§6). */
      readonly next?: readonly ReplicaId[];
      /** The sequence number of the operator's request that caused this membership change, if any. */
      readonly order?: number;
    }
  | { readonly term: number; readonly kind: 'no-op' }
  | { readonly term: number; readonly kind: 'command'; readonly request: Request };

export interface Log {
  /** The entries from index `first` on. Shared with clones, so ignore any entries past `length`. */
  entries: RaftEntry[];
  first: number;
  /** The last index plus one, counting compacted entries and entry 0. */
  length: number;
}

const NO_ENTRIES: readonly RaftEntry[] = [];

export const createLog = (first = 0): Log => ({ entries: [], first, length: first });
export const cloneLog = (log: Log): Log => ({ ...log });
export const lastIndex = (log: Log): number => log.length - 1;

export function entryAt(log: Log, index: number): RaftEntry | undefined {
  return index < log.length ? log.entries[index - log.first] : undefined;
}

/** The term of the entry at `index`; -1 if there is none. */
export function termAt(log: Log, index: number): number {
  return entryAt(log, index)?.term ?? -1;
}

/** True if the log has an entry with this index and term. Compacted entries are committed, so they always match. */
export function agrees(log: Log, index: number, term: number): boolean {
  return index < log.first || termAt(log, index) === term;
}

export function appendEntry(log: Log, entry: RaftEntry): void {
  const retained = log.length - log.first;
  // Copy the shared `entries` array if a clone has appended to it or this log was truncated.
  if (log.entries.length !== retained) log.entries = log.entries.slice(0, retained);
  log.entries.push(entry);
  log.length++;
}

export function truncateFrom(log: Log, index: number): void {
  log.length = index;
}

export function entriesFrom(log: Log, from: number, limit = Infinity): readonly RaftEntry[] {
  if (from >= log.length || limit <= 0) return NO_ENTRIES;
  return log.entries.slice(from - log.first, Math.min(log.length, from + limit) - log.first);
}

/** The first index with the same term as the entry at `index` (a conflict hint, §5.3). */
export function firstOfTerm(log: Log, index: number): number {
  const term = termAt(log, index);
  let first = index;
  while (termAt(log, first - 1) === term) first--;
  return first;
}

export function lastOfTerm(log: Log, index: number, term: number): number {
  let last = Math.min(index, lastIndex(log));
  // Search backwards. Terms never decrease along a log, so the search can stop at `term` or below.
  while (termAt(log, last) > term) last--;
  return termAt(log, last) === term ? last : -1;
}
