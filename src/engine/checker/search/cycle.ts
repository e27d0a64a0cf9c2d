/**
 * Explains why a small history is not linearizable, by finding a cycle in the order that its operations must have. The
 * order follows from real time and from which write each read saw.
 */
import type { RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import type { JudgedEdge } from '../judgement.ts';
import { accessesOf, initialUnder, isSameRecordedValue } from './sources.ts';

type Operations = readonly RecordedOperation[];

/** Operation `by` read the value of `key` written by operation `of` (null: the initial value). */
interface Observation {
  readonly by: number;
  readonly key: string;
  readonly of: number | null;
}

interface Write {
  readonly by: number;
  readonly key: string;
  readonly value: unknown;
  readonly call: number;
  readonly end: number;
}

/** Skip the cycle search above this many operations, because a longer cycle would be unreadable. */
const MOST = 40;

/**
 * Finds a cycle of "must come before" constraints among the operations, which proves a violation. Returns no edges if a
 * value could have come from several writes, or if the data model has no overwrites.
 */
export function orderingCycleOf(
  model: RecordedModel,
  init: unknown,
  operations: Operations,
  blame: number,
): readonly JudgedEdge[] {
  if (model === 'kv-append') return cycleOfAppends(operations, blame);
  const writes = writesIn(model, operations);
  const observations = writes && observationsIn(model, init, operations, writes);
  if (!observations) return [];
  const order = new Order(operations);
  for (const { by, key, of } of observations) {
    const updates = writes.some((write) => write.by === by && write.key === key);
    if (of !== null) order.add({ from: of, to: by, why: updates ? 'update' : 'reads-from' });
  }
  for (let size = -1; size !== order.edges.length;) {
    size = order.edges.length;
    const cycle = order.cycle(blame);
    if (cycle) return cycle;
    for (const observation of observations) {
      for (const { by, key } of writes) {
        if (key === observation.key && by !== observation.by && by !== observation.of)
          inferOverwrite(order, observation, by);
      }
    }
  }
  return [];
}

/** Finds an ordering cycle among string appends and gets. Gives up on a `put`, which could erase appended text. */
function cycleOfAppends(operations: Operations, blame: number): readonly JudgedEdge[] {
  if (operations.length > MOST || operations.some(({ f }) => f === 'put')) return [];
  const appends = operations.filter(({ f }) => f === 'append');
  const order = new Order(operations);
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
    // Give up if the matched appends do not add up to the string read: it is unclear which ones the read saw.
    if (unexplained !== 0) return [];
  }
  return order.cycle(blame) ?? [];
}

/**
 * Orders the write `other` relative to a read of the same key. It must precede the write that the read saw, or else
 * follow the read. If one of these is ruled out, adds an edge for the alternative.
 */
function inferOverwrite(order: Order, { by: reader, of }: Observation, other: number): void {
  if (of === null) order.add({ from: reader, to: other, why: 'overwrite' });
  else if (order.path(of, other)) {
    order.add({ from: reader, to: other, why: 'overwrite', replaced: of });
  } else if (order.path(other, reader)) {
    order.add({ from: other, to: of, why: 'overwrite', reader });
  }
}

function writesIn(model: RecordedModel, operations: Operations): readonly Write[] | null {
  if (operations.length > MOST) return null;
  const writes: Write[] = [];
  for (const operation of operations) {
    const accesses = accessesOf(model, operation);
    if (!accesses) return null;
    for (const access of accesses) {
      if (!('made' in access)) continue;
      const { index: by, call, end } = operation;
      writes.push({ by, key: access.key, value: access.made, call, end });
    }
  }
  return writes;
}

/**
 * Matches each read to the write that it saw. Null if a match is ambiguous, or if some operation is not known to have
 * taken effect.
 */
function observationsIn(
  model: RecordedModel,
  init: unknown,
  operations: Operations,
  writes: readonly Write[],
): readonly Observation[] | null {
  const observations: Observation[] = [];
  for (const operation of operations) {
    const by = operation.index;
    for (const access of accessesOf(model, operation)!) {
      if (!('saw' in access)) continue;
      const { key, saw } = access;
      const same = writes.filter(
        (write) => write.by !== by && write.key === key && isSameRecordedValue(write.value, saw),
      );
      // Find the writes of this value that the read may have seen. Exclude any that was followed by another write of
      // the same value before the read began.
      const again = Math.max(
        -1,
        ...same.map(({ call, end }) => (end < operation.call ? call : -1)),
      );
      const writers = same.filter(({ end }) => end >= again);
      const wasThere = again === -1 && isSameRecordedValue(initialUnder(model, init, key), saw);
      if (writers.length + Number(wasThere) !== 1) return null;
      observations.push({ by, key, of: writers[0]?.by ?? null });
    }
  }
  const seen = new Set(observations.map(({ of }) => of));
  const happened = operations.every(({ index, type }) => type === 'ok' || seen.has(index));
  return happened ? observations : null;
}

class Order {
  readonly edges: JudgedEdge[] = [];
  private readonly operations: Operations;

  constructor(operations: Operations) {
    this.operations = operations;
    for (const a of operations) {
      for (const b of operations) {
        if (a.end < b.call) this.add({ from: a.index, to: b.index, why: 'real-time' });
      }
    }
  }

  add(edge: JudgedEdge): void {
    if (!this.edges.some(({ from, to }) => from === edge.from && to === edge.to)) {
      this.edges.push(edge);
    }
  }

  /** Finds the shortest cycle through operation `wanted`. If there is none, tries the other operations. */
  cycle(wanted: number): readonly JudgedEdge[] | null {
    for (const start of [wanted, ...this.operations.map(({ index }) => index)]) {
      const path = this.path(start, start);
      if (path) return path;
    }
    return null;
  }

  path(from: number, to: number): readonly JudgedEdge[] | null {
    let paths: readonly (readonly JudgedEdge[])[] = [[]];
    const reached = new Set<number>();
    while (paths.length > 0) {
      const longer: (readonly JudgedEdge[])[] = [];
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
