/**
 * Explains a violation of linearizability as a cycle of ordering constraints, which shows that one
 * operation must come both before and after another (Elle, VLDB 2020).
 */
import type { OperationRecord } from '../history/history.ts';
import type { RecordedOperation } from '../history/recorded.ts';
import { INITIAL_VERSION_ID } from '../model.ts';
import type { OperationId } from '../model.ts';
import type { OrderingEdge } from './judgement.ts';
import { orderingCycleOf } from './search/cycle.ts';
import type { Violation } from './verdict.ts';

/** A cycle of ordering constraints through two operations, A and B. */
export interface OrderCycle {
  /** The reason why operation A must come after operation B, as a single edge from B to A. */
  readonly after: readonly OrderingEdge[];
  /**
   * The reason why operation A must also come before operation B, as a path of edges from A to B.
   */
  readonly before: readonly OrderingEdge[];
}

export interface ViolationExplanation {
  /** The operations in the violation. If there is a cycle (`contradiction`), the first two both lie on it. */
  readonly operations: readonly OperationId[];
  /**
   * The cycle, whose edges refer to indices into `operations`. It is null if the value read was
   * never written, or if no cycle was found.
   */
  readonly contradiction: OrderCycle | null;
}

const MAX_OPERATIONS = 64;

/** Finds the cycle of ordering constraints that explains a violation of linearizability. */
export function explainViolation(
  { kind, operations, blame, merged }: Violation,
  operationOf: (id: OperationId) => OperationRecord | undefined,
): ViolationExplanation {
  if (merged) return explainMissedPayment(blame, merged);
  let members = operations.flatMap((id) => operationOf(id) ?? []);
  let found = kind === 'thin-air' ? null : findContradictionInOperations(members, blame);
  while (!found) {
    // No cycle of ordering constraints was found among `members`. Add the writes that those
    // operations read from, and search again.
    const writers = members.flatMap(({ seen }) => (seen ? (operationOf(seen.id) ?? []) : []));
    const more = [...new Set([...members, ...writers])];
    const isAll = more.length === members.length || more.length > MAX_OPERATIONS;
    if (kind === 'thin-air' || isAll) return { operations, contradiction: null };
    members = more;
    found = findContradictionInOperations(members, blame);
  }
  return found;
}

/**
 * Builds the cycle for a violation on a merging wallet. The blamed operation must come before the
 * payment that it missed. It must also come after that payment, either because the witness ended
 * before it began, or because that payment missed it in turn.
 */
function explainMissedPayment(
  blame: OperationId,
  { missed, witness }: NonNullable<Violation['merged']>,
): ViolationExplanation {
  const after = [{ from: 1, to: 0, why: witness === null ? 'overwrite' : 'real-time' }] as const;
  if (witness === null || witness === missed) {
    const before = [{ from: 0, to: 1, why: 'overwrite' }] as const;
    return { operations: [blame, missed], contradiction: { after, before } };
  }
  const before = [
    { from: 0, to: 2, why: 'overwrite' },
    { from: 2, to: 1, why: 'reads-from' },
  ] as const;
  return { operations: [blame, witness, missed], contradiction: { after, before } };
}

/**
 * Looks for a cycle of ordering constraints among the given operations, preferably through the
 * operation `blame`. Returns null if there is none.
 */
export function findContradictionInOperations(
  members: readonly OperationRecord[],
  blame: OperationId,
): (ViolationExplanation & { readonly contradiction: OrderCycle }) | null {
  const ids = new Set([INITIAL_VERSION_ID, ...members.map(({ id }) => id)]);
  const blamed = members.findIndex(({ id }) => id === blame);
  const recorded = members.map((member, index) => asRecorded(member, index, ids));
  const found = findContradictionInEdges(
    orderingCycleOf('update-register', INITIAL_VERSION_ID, recorded, blamed),
    blamed,
  );
  if (!found) return null;
  const { after, before } = found;
  const named = [...after, ...before].flatMap((step) => [
    step.from,
    step.to,
    ...(step.reader === undefined ? [] : [step.reader]),
    ...(step.replaced === undefined ? [] : [step.replaced]),
  ]);
  const order = [...new Set([after[0]!.to, after[0]!.from, ...named])];
  return {
    operations: order.map((place) => members[place]!.id),
    contradiction: reindexCycle(order, found),
  };
}

/**
 * Updates the operation indices in a cycle after the list of operations has been reordered.
 * `order[i]` is the old index of the operation that is now at index i.
 */
export function reindexCycle(order: readonly number[], { after, before }: OrderCycle): OrderCycle {
  const placed = ({ from, to, why, reader, replaced }: OrderingEdge): OrderingEdge => ({
    from: order.indexOf(from),
    to: order.indexOf(to),
    why,
    ...(reader === undefined ? {} : { reader: order.indexOf(reader) }),
    ...(replaced === undefined ? {} : { replaced: order.indexOf(replaced) }),
  });
  return { after: after.map(placed), before: before.map(placed) };
}

/**
 * Converts a simulated operation to the format of imported histories. `ids` lists all the
 * operations that are being converted with it.
 *
 * An update (read-modify-write) may have read a value whose writer is not in `ids`. In the
 * converted history, that value would seem to come from nowhere. Such an update is therefore
 * converted to a write that reads nothing.
 */
function asRecorded(
  { id, process, op, outcome, seen, invokedIndex, finishedIndex }: OperationRecord,
  index: number,
  ids: ReadonlySet<OperationId>,
): RecordedOperation {
  const reads = op.f === 'read' || outcome === 'declined';
  const knows = seen !== undefined && ids.has(seen.id);
  const f = reads ? 'read' : knows ? 'update' : 'write';
  const type = outcome === 'ok' || outcome === 'declined' ? 'ok' : 'info';
  const answered = { read: seen?.id, update: [seen?.id, id], write: id }[f];
  return {
    index,
    process,
    f,
    key: op.key,
    asked: reads ? null : id,
    answered: type === 'ok' ? answered : null,
    type,
    call: invokedIndex,
    end: type === 'ok' ? finishedIndex : Infinity,
  };
}

/**
 * Finds a cycle in the ordering constraints `edges`, or returns null. Prefers a cycle through the
 * operation `wanted`. If there is no such cycle, it takes another one, and rotates it to start at a
 * stale read if possible.
 */
export function findContradictionInEdges(
  edges: readonly OrderingEdge[],
  wanted: number,
): OrderCycle | null {
  const own = cycleFrom(edges, wanted);
  if (own) return own;
  const found = firstOf(new Set(edges.map(({ from }) => from)), (start) => cycleFrom(edges, start));
  if (!found) return null;
  const cycle = [...found.before, ...found.after];
  const isStaleRead = ({ why, reader }: OrderingEdge): boolean =>
    why === 'overwrite' && reader === undefined;
  const rotations = cycle.map((_, at) => [...cycle.slice(at), ...cycle.slice(0, at)]);
  const fromStaleRead = rotations.filter((path) => isStaleRead(path[0]!));
  const path =
    fromStaleRead.find((rotation) => !isStaleRead(rotation.at(-1)!)) ?? fromStaleRead[0] ?? cycle;
  return { after: path.slice(-1), before: path.slice(0, -1) };
}

function firstOf<T, Found>(items: Iterable<T>, find: (item: T) => Found | null): Found | null {
  for (const item of items) {
    const found = find(item);
    if (found) return found;
  }
  return null;
}

/**
 * Returns the shortest cycle through `start`, found by breadth-first search, or null if there is
 * none.
 */
function cycleFrom(edges: readonly OrderingEdge[], start: number): OrderCycle | null {
  let paths: readonly (readonly OrderingEdge[])[] = [[]];
  const seen = new Set<number>();
  while (paths.length > 0) {
    const longer = paths.flatMap((path) => {
      const end = path.at(-1)?.to ?? start;
      return edges.filter(({ from }) => from === end).map((edge) => [...path, edge]);
    });
    const found = longer.find((path) => path.at(-1)!.to === start);
    if (found) return { after: found.slice(-1), before: found.slice(0, -1) };
    paths = longer.filter((path) => {
      const { to } = path.at(-1)!;
      return !seen.has(to) && seen.add(to);
    });
  }
  return null;
}
