/**
 * Presents the writes of a log-based service as columns of the log grid. There is a column for each
 * log index, and an extra column for each entry that was removed.
 */
import type { ReplicaView } from '../../kernel/ports.ts';
import type { LogEntry, ReplicaLog } from '../../model.ts';
import type { Simulation, FaultMark } from '../../simulation/simulation.ts';
import { binarySearchFirst } from '../../bisect.ts';
import { lastItemsOf } from './search.ts';
import type {
  LogCellState,
  HeldWrite,
  InsertedColumn,
  LossLookup,
  WriteSequence,
} from './types.ts';

/** How many indices on each side of the estimated index are searched for a request's entry. */
const SEARCH_RADIUS = 64;

const entryAt = ({ entries, first, length }: ReplicaLog, index: number): LogEntry | undefined =>
  index < length ? entries[index - first] : undefined;

const isSame = (a: LogEntry, b: LogEntry | undefined): boolean =>
  a.term === b?.term && a.request?.id === b.request?.id;

/**
 * Returns how many of `marks` (faults and repairs) had happened when `entry` reached the replica.
 * If the replica received the entry more than once, the last arrival counts.
 */
const arrivalOf = (marks: readonly FaultMark[], replica: number, index: number, entry: LogEntry) =>
  1 +
  marks.findLastIndex(({ logs }) => {
    const log = logs[replica];
    return !log || (index >= log.first && !isSame(entry, entryAt(log, index)));
  });

const COMMITTED = {
  ok: 'confirmed',
  declined: 'declined',
  failed: 'declined',
  unknown: 'applied',
} as const;

export function logEntrySequenceOf(
  simulation: Simulation,
  replicas: readonly ReplicaView[],
  lossOf?: LossLookup,
  removed = { since: Infinity, most: 0 },
  marks: readonly FaultMark[] = [],
): WriteSequence {
  const { writes } = simulation;
  const all = replicas.map(({ slot }) => writes.ofReplica(slot));
  const longest = all.toSorted(
    (a, b) => b.branch - a.branch || b.committed - a.committed || b.log.length - a.log.length,
  );
  const requestOf = (entry?: LogEntry) => entry?.request && simulation.operation(entry.request.id);
  const holding = (entry: LogEntry, state: LogCellState, committed = false): HeldWrite => {
    const request = requestOf(entry)?.id;
    const loss = request === undefined ? undefined : lossOf?.(request);
    return { request, state: loss ?? state, term: entry.term, isCommitted: committed };
  };
  const isCommitted = (entry: LogEntry, index: number): boolean =>
    all.some(({ log, committed }) =>
      // If this replica has compacted `index` into a snapshot, its entry can no longer be compared
      // with `entry`. In that case, count `entry` as committed only if its client got an
      // acknowledgement.
      index < log.first
        ? requestOf(entry)?.outcome === 'ok'
        : index <= committed && isSame(entry, entryAt(log, index)),
    );
  const committedState = (entry: LogEntry, index: number): LogCellState => {
    const request = requestOf(entry);
    if (!request) return surviving(index - 1)?.term === entry.term ? 'no-op' : 'elected';
    // The user may stop the run between the commit of their payment and its reply.
    if (!request.outcome) return request.byHand ? 'applied' : 'waiting';
    return COMMITTED[request.outcome];
  };
  const surviving = (index: number) => longest.map(({ log }) => entryAt(log, index)).find(Boolean);

  const gone = new Map<string, InsertedColumn & { cells: (HeldWrite | null)[] }>();
  const { truncations } = writes.ofService(replicas[0]!.service);
  for (const { at, slot, from, entries } of lastItemsOf(truncations, 2 * replicas.length)) {
    if (at < removed.since) continue;
    for (const [offset, entry] of entries.slice(0, removed.most).entries()) {
      const index = from + offset;
      // Skip an entry that the longest log still has, because it is not really gone. A crash may
      // remove an entry from one replica while the others keep it.
      if (isSame(entry, entryAt(longest[0]!.log, index))) continue;
      const id = `${index} ${entry.term}`;
      const cells = replicas.map(() => null);
      if (!gone.has(id)) gone.set(id, { id, position: from, at, index, cells });
      const replica = replicas.findIndex((view) => view.slot === slot);
      const earlier = marks.filter((mark) => mark.at < at);
      const arrival = arrivalOf(earlier, replica, index, entry);
      gone.get(id)!.cells[replica] = { ...holding(entry, 'discarded'), arrival };
    }
  }

  // Start at index 1 or later, because index 0 holds the first configuration.
  const first = Math.max(
    1,
    Math.min(...all.map(({ log }) => (log.length > 0 ? log.first : Infinity))),
  );
  const end = Math.max(...all.map(({ log }) => log.length));
  return {
    hasLog: true,
    first: Math.min(first, end),
    end,
    inserted: [...gone.values()].toSorted((a, b) => a.index! - b.index!).slice(0, removed.most),
    at(index) {
      // Find the entry to show for the replicas that have compacted this index into a snapshot.
      // Take it from another replica's log, but only if it is committed. An isolated leader may
      // hold an uncommitted entry here, and a snapshot never covers one.
      const compacted = longest
        .map(({ log }) => entryAt(log, index))
        .find((entry) => entry && isCommitted(entry, index));
      return all.map(({ log }, replica) => {
        const entry = index < log.first ? compacted : entryAt(log, index);
        if (!entry) return null;
        const committed = isCommitted(entry, index);
        const state = committed ? committedState(entry, index) : 'waiting';
        const arrival = arrivalOf(marks, replica, index, entry);
        return { ...holding(entry, state, committed), arrival };
      });
    },
    positionOf(id) {
      const { invokedAt } = simulation.operation(id)!;
      for (const { log } of longest) {
        const sentAt = (index: number) =>
          (requestOf(entryAt(log, index)) ?? requestOf(entryAt(log, index - 1)))?.invokedAt ?? -1;
        // Estimate the index by binary search, since a log is nearly in the order in which its
        // requests were sent. Then scan around the estimate.
        const near = binarySearchFirst(
          log.first,
          log.length,
          (index) => sentAt(index) >= invokedAt,
        );
        const last = Math.min(log.length - 1, near + SEARCH_RADIUS);
        for (let index = Math.max(log.first, near - SEARCH_RADIUS); index <= last; index++)
          if (entryAt(log, index)!.request?.id === id) return index;
      }
      return undefined;
    },
  };
}
