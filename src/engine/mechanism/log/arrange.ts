import type { Simulation, WriteMark } from '../../simulation/simulation.ts';
import { hostOf, latestPartitionOf, phoneOf } from '../source.ts';
import type { Holding, Inserted, LogCell, WriteColumn, WriteSequence } from './types.ts';

/** Adds the facts of its request to a cell. */
function cellsIn(simulation: Simulation): (holding: Holding) => LogCell {
  const { since = Infinity, until, sides = [] } = latestPartitionOf(simulation) ?? {};
  return (holding) => {
    const { state, request } = holding;
    const record = request === undefined ? undefined : simulation.operation(request);
    if (!record) return { ...holding, clients: [] };
    const { op, invokedAt } = record;
    const phone = phoneOf(simulation, record);
    const change = op.f === 'update' && state !== 'read' && state !== 'stale' ? op.change : null;
    const side = sides.findIndex(({ hosts }) => hosts.includes(hostOf(simulation, record)));
    // A write from before its side changed was made with other replicas than those that are on it now.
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
 * Puts the chosen writes, the inserted columns and the marks into one order. `positions` has the most important first,
 * and `replicas` those that get a row. Also returns the marks after the last column.
 */
export function arrange(
  simulation: Simulation,
  sequence: WriteSequence,
  positions: readonly number[],
  replicas: readonly number[],
  marks: readonly WriteMark[] = [],
) {
  const cellOf = cellsIn(simulation);
  const columns: WriteColumn[] = [];
  let [pending, next] = [marks, Math.min(...positions)];
  const takeMarks = (isBefore: (mark: WriteMark) => boolean) => {
    const count = 1 + pending.findLastIndex(isBefore);
    const taken = pending.slice(0, count).map(({ kind }) => kind);
    pending = pending.slice(count);
    return [...new Set(taken)];
  };
  const add = ({ id, position, index, at, cells }: Inserted, rank: number) => {
    // Marks from before the first column are out of view.
    if (columns.length === 0) takeMarks((mark) => mark.position < position);
    columns.push({
      id,
      index,
      rank,
      count: 1,
      terms: [...new Set(cells.flatMap((cell) => cell?.term ?? []))].sort((a, b) => a - b),
      skipped: Math.max(0, position - next),
      marks: takeMarks(
        (mark) => mark.position < position || (mark.position === position && mark.at <= at),
      ),
      cells: replicas.map((replica) => (cells[replica] ? cellOf(cells[replica]) : null)),
    });
    next = Math.max(next, position);
  };
  const { inserted, hasLog } = sequence;
  const places = new Set([...positions, ...inserted.map(({ position }) => position)]);
  for (const position of [...places].toSorted((a, b) => a - b)) {
    for (const one of inserted) if (one.position === position) add(one, 0);
    const rank = positions.indexOf(position);
    if (rank < 0) continue;
    const index = hasLog ? position : null;
    add({ id: `${position}`, position, index, at: Infinity, cells: sequence.at(position) }, rank);
    next = position + 1;
  }
  return { columns, marks: takeMarks(() => true) };
}
