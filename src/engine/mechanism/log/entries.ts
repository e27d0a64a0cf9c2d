/** The writes of a service that keeps a log: a column for each index, and one for each entry that was removed. */
import type { ReplicaView } from '../../kernel/ports.ts';
import type { LogEntry, ReplicaLog } from '../../model.ts';
import type { Simulation, WriteMark } from '../../simulation/simulation.ts';
import { firstWhere } from '../../bisect.ts';
import { latestOf } from './search.ts';
import type { CellState, Holding, Inserted, LossOf, WriteSequence } from './types.ts';

/** How far from its estimated index a request's entry is looked for. */
const NEARBY = 64;

const entryAt = ({ entries, first, length }: ReplicaLog, index: number): LogEntry | undefined =>
  index < length ? entries[index - first] : undefined;

const isSame = (a: LogEntry, b: LogEntry | undefined): boolean =>
  a.term === b?.term && a.request?.id === b.request?.id;

/** How many of `marks` had passed when a replica got the entry that it has held since. */
const arrivalOf = (marks: readonly WriteMark[], replica: number, index: number, entry: LogEntry) =>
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

export function entriesOf(
  simulation: Simulation,
  replicas: readonly ReplicaView[],
  lossOf?: LossOf,
  removed = { since: Infinity, most: 0 },
  marks: readonly WriteMark[] = [],
): WriteSequence {
  const { writes } = simulation;
  const all = replicas.map(({ slot }) => writes.ofReplica(slot));
  const longest = all.toSorted(
    (a, b) => b.branch - a.branch || b.committed - a.committed || b.log.length - a.log.length,
  );
  const requestOf = (entry?: LogEntry) => entry?.request && simulation.operation(entry.request.id);
  const holding = (entry: LogEntry, state: CellState, committed = false): Holding => {
    const request = requestOf(entry)?.id;
    const loss = request === undefined ? undefined : lossOf?.(request);
    return { request, state: loss ?? state, term: entry.term, isCommitted: committed };
  };
  const isCommitted = (entry: LogEntry, index: number): boolean =>
    all.some(({ log, committed }) =>
      // A snapshot does not say which entry it replaced, so there only the client's acknowledgement tells.
      index < log.first
        ? requestOf(entry)?.outcome === 'ok'
        : index <= committed && isSame(entry, entryAt(log, index)),
    );
  const committedState = (entry: LogEntry, index: number): CellState => {
    const request = requestOf(entry);
    if (!request) return surviving(index - 1)?.term === entry.term ? 'no-op' : 'elected';
    return request.outcome ? COMMITTED[request.outcome] : 'waiting';
  };
  const surviving = (index: number) => longest.map(({ log }) => entryAt(log, index)).find(Boolean);

  const gone = new Map<string, Inserted & { cells: (Holding | null)[] }>();
  const { truncations } = writes.ofService(replicas[0]!.service);
  for (const { at, slot, from, entries } of latestOf(truncations, 2 * replicas.length)) {
    if (at < removed.since) continue;
    for (const [offset, entry] of entries.slice(0, removed.most).entries()) {
      const index = from + offset;
      // A crash may take an entry from one replica while the others keep it.
      if (isSame(entry, entryAt(longest[0]!.log, index))) continue;
      const id = `${index} ${entry.term}`;
      const cells = replicas.map(() => null);
      if (!gone.has(id)) gone.set(id, { id, position: from, at, index, cells });
      const replica = replicas.findIndex((one) => one.slot === slot);
      const earlier = marks.filter((mark) => mark.at < at);
      const arrival = arrivalOf(earlier, replica, index, entry);
      gone.get(id)!.cells[replica] = { ...holding(entry, 'discarded'), arrival };
    }
  }

  // Index 0 holds the first configuration.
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
      // A snapshot stands for the committed entries that it replaced, never for a cut-off leader's tail.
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
        // A log is nearly in the order in which its requests were sent.
        const near = firstWhere(log.first, log.length, (index) => sentAt(index) >= invokedAt);
        const last = Math.min(log.length - 1, near + NEARBY);
        for (let index = Math.max(log.first, near - NEARBY); index <= last; index++)
          if (entryAt(log, index)!.request?.id === id) return index;
      }
      return undefined;
    },
  };
}
