/**
 * Shrinks a non-linearizable history to a minimal counterexample by delta debugging (Zeller &
 * Hildebrandt 2002). It tries to remove ever smaller chunks of operations, and keeps a removal if
 * the rest is still not linearizable. Removing a write also removes the operations that depend on
 * it, so that shrinking does not create a new violation.
 */
import type { RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import { registerHistoryOf, registerEffectOf } from './registers.ts';
import type { SourceIndices } from './sources.ts';
import { hasUniqueValues } from './unique.ts';

type Operations = readonly RecordedOperation[];

/**
 * The models in which each operation depends on the previous one, such as an update that reads the
 * previous update's value. When shrinking removes the previous operation, the dependent one is
 * treated as a blind write (a write that reads nothing). It can thus stay in the counterexample
 * without causing a false violation.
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

export class HistorySubset {
  readonly operationIndexes: readonly number[];
  private readonly model: RecordedModel;
  private readonly allOperations: Operations;
  private readonly readsFrom: SourceIndices;
  private readonly chained: boolean;

  constructor(
    model: RecordedModel,
    allOperations: Operations,
    readsFrom: SourceIndices,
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
    // In a `chained` subset, a read-modify-write operation is a link. A link stays in the subset
    // even if the write that it read from is removed, and then counts as a blind write. Reads and
    // failed compare-and-sets write nothing, so they are not links.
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
