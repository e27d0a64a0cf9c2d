/**
 * Shrinks a non-linearizable history to a minimal counterexample by delta debugging (Zeller &
 * Hildebrandt 2002). It tries to remove ever smaller chunks of operations, and keeps a removal if
 * the rest is still not linearizable. Removing a write also removes the operations that depend on
 * it, so that shrinking does not create a new violation.
 */
import type { RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import { registerHistoryOf, registerEffectOf } from './registers.ts';
import type { SourceWriteIndices } from './sources.ts';
import { hasUniqueValues } from './unique.ts';

type Operations = readonly RecordedOperation[];

/**
 * The data types in which operations form a chain: each depends on the previous one, as when an
 * update reads the previous update's value. If shrinking removes an operation, the next one in the
 * chain is converted to a blind write (a write that reads nothing). It can then stay in the
 * counterexample without causing a false violation.
 */
const CHAINED: ReadonlySet<RecordedModel> = new Set(['update-register', 'mutex']);

/**
 * Returns true if each operation depends on the previous operation. This holds for the models in
 * `CHAINED`, and for a CAS register whose values are all unique, as in a versioned store.
 */
function isChained(model: RecordedModel, known: Operations): boolean {
  if (!model.startsWith('cas-')) return CHAINED.has(model);
  return hasUniqueValues(registerHistoryOf('cas-register', null, known));
}

/** The operations that remain while a history is being shrunk to a counterexample. */
export class HistorySubset {
  readonly operationIndexes: readonly number[];
  private readonly model: RecordedModel;
  private readonly allOperations: Operations;
  private readonly readsFrom: SourceWriteIndices;
  private readonly chained: boolean;

  constructor(
    model: RecordedModel,
    allOperations: Operations,
    readsFrom: SourceWriteIndices,
    operationIndexes: readonly number[],
    chained = isChained(model, allOperations),
  ) {
    this.chained = chained;
    this.model = model;
    this.allOperations = allOperations;
    this.readsFrom = readsFrom;
    this.operationIndexes = operationIndexes;
  }

  get operations(): Operations {
    const included = new Set(this.operationIndexes);
    return this.operationIndexes.map((at) => {
      const operation = this.allOperations[at]!;
      const whole = this.readsFrom[at]!.every((source) => included.has(source));
      return whole || !this.isLink(operation) ? operation : asBlindWrite(this.model, operation);
    });
  }

  /**
   * Returns this subset without the operations in `removed`, and without any operations whose
   * results may depend on them.
   */
  without(removed: readonly number[]): HistorySubset {
    const out = new Set(removed);
    for (let before = -1; before !== out.size;) {
      before = out.size;
      for (const at of this.operationIndexes) {
        if (this.isLink(this.allOperations[at]!)) continue;
        if (this.readsFrom[at]!.some((source) => out.has(source))) out.add(at);
      }
    }
    const members = this.operationIndexes.filter((at) => !out.has(at));
    return new HistorySubset(this.model, this.allOperations, this.readsFrom, members, this.chained);
  }

  private isLink({ f, type }: RecordedOperation): boolean {
    // A "link" is a read-modify-write operation in a history whose operations each depend on the
    // previous one (`chained`). Reads and failed compare-and-sets write nothing, so they are not
    // links. If the write that a link read from is removed, the link stays, as a write that reads
    // nothing.
    return this.chained && f !== 'read' && (f !== 'cas' || type !== 'fail');
  }
}

function asBlindWrite(model: RecordedModel, operation: RecordedOperation): RecordedOperation {
  const effect = registerEffectOf(model, operation);
  return effect && 'writtenValue' in effect
    ? { ...operation, f: 'write', asked: effect.writtenValue }
    : operation;
}

/**
 * Shrinks a non-linearizable history to a minimal counterexample. Yields each candidate, and
 * expects the caller to answer whether that candidate is linearizable.
 */
export function* shrinkToMinimal(
  whole: HistorySubset,
): Generator<Operations, HistorySubset, boolean> {
  let part = whole;
  let piece = Math.ceil(part.operationIndexes.length / 2);
  for (;;) {
    let smaller = false;
    for (let at = 0; at < part.operationIndexes.length;) {
      const rest = part.without(part.operationIndexes.slice(at, at + piece));
      if (!(yield rest.operations)) {
        part = rest;
        smaller = true;
      } else {
        at += piece;
      }
    }
    if (piece === 1 && !smaller) return part;
    piece = Math.ceil(piece / 2);
  }
}
