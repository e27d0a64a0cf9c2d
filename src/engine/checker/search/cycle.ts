/**
 * Explains why a small history is not linearizable, by finding a cycle among the constraints on the
 * order of its operations.
 *
 * The first constraints come from real time, and from the rule that a write precedes the reads that
 * saw its value. A second rule says that no other write may come between a write and a read of its
 * value. This rule is applied repeatedly to infer more constraints, until a cycle appears or
 * nothing new can be inferred.
 */
import type { RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import type { OrderingEdge } from '../judgement.ts';
import { accessesOf, initialValueOfKey, isSameRecordedValue } from './sources.ts';

type Operations = readonly RecordedOperation[];

/**
 * Records that the operation `reader` read `key` and saw the value written by the operation
 * `writer`. `writer` is null for the initial value.
 */
interface ReadFromEdge {
  readonly reader: number;
  readonly key: string;
  readonly writer: number | null;
}

interface Write {
  readonly writer: number;
  readonly key: string;
  readonly value: unknown;
  readonly invokeIndex: number;
  readonly completeIndex: number;
}

/**
 * The maximum number of operations among which to search for a cycle. A longer cycle would be
 * unreadable.
 */
const MAX_OPERATIONS = 40;

/**
 * Finds a cycle of "must come before" constraints among the operations, which proves a violation.
 * Returns an empty list if a value that was read has several possible writers, or if `model` is a
 * data type whose writes do not overwrite each other.
 */
export function orderingCycleOf(
  model: RecordedModel,
  init: unknown,
  operations: Operations,
  blame: number,
): readonly OrderingEdge[] {
  if (model === 'kv-append') return cycleOfAppends(operations, blame);
  const writes = writesIn(model, operations);
  const observations = writes && observationsIn(model, init, operations, writes);
  if (!observations) return [];
  const order = new PrecedenceGraph(operations);
  for (const { reader, key, writer } of observations) {
    const updates = writes.some((write) => write.writer === reader && write.key === key);
    if (writer !== null)
      order.add({ from: writer, to: reader, why: updates ? 'update' : 'reads-from' });
  }
  for (let size = -1; size !== order.edges.length;) {
    size = order.edges.length;
    const cycle = order.shortestCycle(blame);
    if (cycle) return cycle;
    for (const observation of observations) {
      for (const { writer, key } of writes) {
        if (
          key === observation.key &&
          writer !== observation.reader &&
          writer !== observation.writer
        )
          inferOverwrite(order, observation, writer);
      }
    }
  }
  return [];
}

/** Finds an ordering cycle among string appends and gets. Gives up on a `put`, which could erase appended text. */
function cycleOfAppends(operations: Operations, blame: number): readonly OrderingEdge[] {
  if (operations.length > MAX_OPERATIONS || operations.some(({ f }) => f === 'put')) return [];
  const appends = operations.filter(({ f }) => f === 'append');
  const order = new PrecedenceGraph(operations);
  for (const { f, index: reader, answered } of operations) {
    if (f !== 'get') continue;
    let unexplained = (answered as string).length;
    for (const { index, asked } of appends) {
      if ((answered as string).includes(asked as string)) {
        unexplained -= (asked as string).length;
        order.add({ from: index, to: reader, why: 'reads-from' });
      } else {
        order.add({ from: reader, to: index, why: 'overwrite' });
      }
    }
    // `unexplained` is the length of the read's result minus the lengths of the appends found in
    // it. If that is not 0, it is unclear which appends the read saw, so give up.
    if (unexplained !== 0) return [];
  }
  return order.shortestCycle(blame) ?? [];
}

/**
 * Orders the write `other` relative to a read of the same key. `other` must either precede the
 * write that the read saw, or follow the read. If one of these two options is ruled out, this adds
 * an edge for the remaining option.
 */
function inferOverwrite(
  order: PrecedenceGraph,
  { reader, writer }: ReadFromEdge,
  other: number,
): void {
  if (writer === null) order.add({ from: reader, to: other, why: 'overwrite' });
  else if (order.path(writer, other)) {
    order.add({ from: reader, to: other, why: 'overwrite', replaced: writer });
  } else if (order.path(other, reader)) {
    order.add({ from: other, to: writer, why: 'overwrite', reader });
  }
}

function writesIn(model: RecordedModel, operations: Operations): readonly Write[] | null {
  if (operations.length > MAX_OPERATIONS) return null;
  const writes: Write[] = [];
  for (const operation of operations) {
    const accesses = accessesOf(model, operation);
    if (!accesses) return null;
    for (const access of accesses) {
      if (!('writtenValue' in access)) continue;
      const { index: writer, call: invokeIndex, end: completeIndex } = operation;
      writes.push({
        writer,
        key: access.key,
        value: access.writtenValue,
        invokeIndex,
        completeIndex,
      });
    }
  }
  return writes;
}

/**
 * Matches each read to the write that it saw. Returns null if a match is ambiguous, or if some
 * operation is not known to have taken effect.
 */
function observationsIn(
  model: RecordedModel,
  init: unknown,
  operations: Operations,
  writes: readonly Write[],
): readonly ReadFromEdge[] | null {
  const observations: ReadFromEdge[] = [];
  for (const operation of operations) {
    const reader = operation.index;
    for (const access of accessesOf(model, operation)!) {
      if (!('readValue' in access)) continue;
      const { key, readValue } = access;
      const same = writes.filter(
        (write) =>
          write.writer !== reader &&
          write.key === key &&
          isSameRecordedValue(write.value, readValue),
      );
      // Several writes (`same`) may have written the value that was read. One of them cannot be the
      // source if the value was written again after it completed and before the read began. `again`
      // is the invocation index of the last such rewrite, so `writers` keeps only the writes that
      // had not completed by then.
      const again = Math.max(
        -1,
        ...same.map(({ invokeIndex, completeIndex }) =>
          completeIndex < operation.call ? invokeIndex : -1,
        ),
      );
      const writers = same.filter(({ completeIndex }) => completeIndex >= again);
      const wasThere =
        again === -1 && isSameRecordedValue(initialValueOfKey(model, init, key), readValue);
      if (writers.length + Number(wasThere) !== 1) return null;
      observations.push({ reader, key, writer: writers[0]?.writer ?? null });
    }
  }
  const seen = new Set(observations.map(({ writer }) => writer));
  const happened = operations.every(({ index, type }) => type === 'ok' || seen.has(index));
  return happened ? observations : null;
}

class PrecedenceGraph {
  readonly edges: OrderingEdge[] = [];
  private readonly operations: Operations;

  constructor(operations: Operations) {
    this.operations = operations;
    for (const a of operations) {
      for (const b of operations) {
        if (a.end < b.call) this.add({ from: a.index, to: b.index, why: 'real-time' });
      }
    }
  }

  add(edge: OrderingEdge): void {
    if (!this.edges.some(({ from, to }) => from === edge.from && to === edge.to)) {
      this.edges.push(edge);
    }
  }

  /** Finds the shortest cycle through operation `wanted`. If there is none, tries the other operations. */
  shortestCycle(wanted: number): readonly OrderingEdge[] | null {
    for (const start of [wanted, ...this.operations.map(({ index }) => index)]) {
      const path = this.path(start, start);
      if (path) return path;
    }
    return null;
  }

  path(from: number, to: number): readonly OrderingEdge[] | null {
    let paths: readonly (readonly OrderingEdge[])[] = [[]];
    const reached = new Set<number>();
    while (paths.length > 0) {
      const longer: (readonly OrderingEdge[])[] = [];
      for (const path of paths) {
        const at = path.at(-1)?.to ?? from;
        for (const edge of this.edges) {
          if (edge.from !== at || reached.has(edge.to)) continue;
          if (edge.to === to) return [...path, edge];
          reached.add(edge.to);
          longer.push([...path, edge]);
        }
      }
      paths = longer;
    }
    return null;
  }
}
