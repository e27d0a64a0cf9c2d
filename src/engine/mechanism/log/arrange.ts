import type { Simulation, FaultMark } from '../../simulation/simulation.ts';
import { contactedHostOf, latestPartitionOf, manualClientOf } from '../source.ts';
import type { HeldWrite, InsertedColumn, LogCell, WriteColumn, WriteSequence } from './types.ts';

/**
 * A column of the log grid with its importance (`rank`). The extra columns that show a read or a
 * removed entry have no rank.
 */
type Ranked = InsertedColumn & { readonly rank?: number };

/**
 * Creates a function that builds a grid cell, by adding details of the write's request to what a
 * replica holds.
 */
function cellsIn(simulation: Simulation): (holding: HeldWrite) => LogCell {
  const { since = Infinity, until, sides = [] } = latestPartitionOf(simulation) ?? {};
  return (holding) => {
    const { state, request } = holding;
    const record = request === undefined ? undefined : simulation.operation(request);
    if (!record) return { ...holding, clients: [] };
    const { op, invokedAt } = record;
    const phone = manualClientOf(simulation, record);
    const change = op.f === 'update' && state !== 'read' && state !== 'stale' ? op.change : null;
    const side = sides.findIndex(({ hosts }) =>
      hosts.includes(contactedHostOf(simulation, record)),
    );
    // Attribute a write to a side of the partition only if it was sent during the partition, at a
    // time when that side had the same hosts as it has now.
    const isApart =
      since <= invokedAt &&
      invokedAt < (until ?? Infinity) &&
      latestPartitionOf(simulation, invokedAt)?.sides.some(
        ({ hosts }) => String(hosts) === String(sides[side]?.hosts),
      );
    return {
      ...holding,
      clients: phone ? [phone] : [],
      amount: change?.kind === 'pay' ? change.amount : undefined,
      side: isApart ? side : undefined,
    };
  };
}

/**
 * Builds the columns of the log grid. It merges three lists into one order: the chosen writes, the
 * inserted columns (reads and removed entries), and the marks (faults and repairs). Marks that come
 * after the last column are returned separately.
 *
 * `positions` lists the chosen writes, the most important first. `replicas` lists the replicas that
 * get a row.
 */
export function arrangeLogColumns(
  simulation: Simulation,
  sequence: WriteSequence,
  positions: readonly number[],
  replicas: readonly number[],
  marks: readonly FaultMark[] = [],
) {
  const cellOf = cellsIn(simulation);
  const { inserted, hasLog } = sequence;
  const places = new Set([...positions, ...inserted.map(({ position }) => position)]);
  const ordered = [...places]
    .toSorted((a, b) => a - b)
    .flatMap((position): Ranked[] => {
      const before = inserted.filter((column) => column.position === position);
      const rank = positions.indexOf(position);
      if (rank < 0) return before;
      const index = hasLog ? position : null;
      const cells = sequence.at(position);
      return [...before, { id: `${position}`, position, index, at: Infinity, cells, rank }];
    });
  const firstArrivals = ordered.map(({ cells }) =>
    Math.min(...replicas.map((replica) => cells[replica]?.arrival ?? Infinity)),
  );
  let passed = 0;
  let next = Math.min(...positions);
  const takeMarks = (isBefore: (mark: FaultMark) => boolean, most = Infinity) => {
    const from = passed;
    passed = Math.max(from, Math.min(most, 1 + marks.findLastIndex(isBefore)));
    return [...new Set(marks.slice(from, passed).map(({ kind }) => kind))];
  };
  const columns = ordered.map(({ id, position, index, at, cells, rank }, place): WriteColumn => {
    // Marks (faults and repairs) are drawn between the columns. A mark must be drawn after every
    // entry that some replica had received before the mark, even an uncommitted entry. `most` is
    // the largest number of marks that can precede this column without breaking that rule.
    const most = Math.min(...firstArrivals.slice(place));
    // Skip the marks that come before the first column, since they are out of view.
    if (place === 0) takeMarks((mark) => mark.position < position, most);
    const before = takeMarks(
      (mark) => mark.position < position || (mark.position === position && mark.at <= at),
      most,
    );
    const skipped = Math.max(0, position - next);
    next = Math.max(next, rank === undefined ? position : position + 1);
    return {
      id,
      index,
      rank: rank ?? 0,
      count: 1,
      terms: [...new Set(cells.flatMap((cell) => cell?.term ?? []))].sort((a, b) => a - b),
      skipped,
      marks: before,
      cells: replicas.map((replica) => {
        if (!cells[replica]) return null;
        const { arrival = 0, ...holding } = cells[replica];
        return cellOf(arrival > passed ? { ...holding, isLate: true } : holding);
      }),
    };
  });
  return { columns, marks: takeMarks(() => true) };
}
