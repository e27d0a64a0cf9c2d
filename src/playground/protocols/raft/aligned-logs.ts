/** Aligns all replicas' Raft logs by index. A cell conflicts if replicas hold different terms there (Raft §5.3). */
import type { RaftInspection, InspectedEntry } from '../../../engine/internal.ts';

export type CellState = 'committed' | 'uncommitted' | 'conflicting' | 'missing';

export interface LogCell {
  readonly index: number;
  /** The entry at this index. Null if the log has none, or if it is too old to be displayed. */
  readonly entry: InspectedEntry | null;
  readonly state: CellState;
}

export function lastShownLogIndex(logs: readonly (RaftInspection | null)[]): number {
  return Math.max(0, ...logs.map((log) => log?.lastIndex ?? 0));
}

/**
 * Returns the first log index to show when Raft logs are displayed side by side. Each log may omit
 * its old entries, so this is the highest index at which any of them starts.
 */
export function firstShownLogIndex(logs: readonly (RaftInspection | null)[]): number {
  return Math.max(0, ...logs.map((log) => log?.entries[0]?.index ?? 0));
}

const entryAt = (log: RaftInspection | null, index: number): InspectedEntry | undefined =>
  log?.entries[index - (log.entries[0]?.index ?? 0)];

/** Returns one row of cells per log, in order. The row is null for a replica that is down. */
export function alignedLogs(
  logs: readonly (RaftInspection | null)[],
  from: number,
  to: number,
): readonly (readonly LogCell[] | null)[] {
  const columns = Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);
  const disputed = new Set(
    columns.filter((index) => {
      const terms = logs.flatMap((log) => entryAt(log, index)?.term ?? []);
      return new Set(terms).size > 1;
    }),
  );
  return logs.map((log) => {
    if (!log) return null;
    return columns.map((index): LogCell => {
      const entry = entryAt(log, index);
      if (!entry) return { index, entry: null, state: 'missing' };
      if (index <= log.commitIndex) return { index, entry, state: 'committed' };
      return { index, entry, state: disputed.has(index) ? 'conflicting' : 'uncommitted' };
    });
  });
}
