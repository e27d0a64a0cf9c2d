/** Shrinks a non-linearizable history to a minimal one by delta debugging (Zeller & Hildebrandt 2002). */
import type { RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import { registerOf, registerEffectOf } from './registers.ts';
import type { Links } from './sources.ts';
import { hasUniqueValues } from './unique.ts';

type Operations = readonly RecordedOperation[];

/**
 * Models in which each operation depends on the one before it. In a shrunk counterexample, an operation whose
 * predecessor was removed is treated as a blind write.
 */
const CHAINED: ReadonlySet<RecordedModel> = new Set(['update-register', 'mutex']);

/**
 * True if each operation depends on the previous one. This holds for the models in `CHAINED`, and for a CAS register
 * whose values are all unique, as in a versioned store.
 */
function isChained(model: RecordedModel, known: Operations): boolean {
  if (!model.startsWith('cas-')) return CHAINED.has(model);
  return hasUniqueValues(registerOf('cas-register', null, known));
}

export class HistorySubset {
  readonly members: readonly number[];
  private readonly model: RecordedModel;
  private readonly known: Operations;
  private readonly sources: Links;
  private readonly chained: boolean;

  constructor(
    model: RecordedModel,
    known: Operations,
    sources: Links,
    members: readonly number[],
    chained = isChained(model, known),
  ) {
    this.chained = chained;
    this.model = model;
    this.known = known;
    this.sources = sources;
    this.members = members;
  }

  get operations(): Operations {
    const included = new Set(this.members);
    return this.members.map((at) => {
      const operation = this.known[at]!;
      const whole = this.sources[at]!.every((source) => included.has(source));
      return whole || !this.isLink(operation) ? operation : asBlindWrite(this.model, operation);
    });
  }

  /** Returns this subset minus the operations in `left` and any operations whose results may depend on them. */
  without(left: readonly number[]): HistorySubset {
    const out = new Set(left);
    for (let before = -1; before !== out.size;) {
      before = out.size;
      for (const at of this.members) {
        if (this.isLink(this.known[at]!)) continue;
        if (this.sources[at]!.some((source) => out.has(source))) out.add(at);
      }
    }
    const members = this.members.filter((at) => !out.has(at));
    return new HistorySubset(this.model, this.known, this.sources, members, this.chained);
  }

  private isLink({ f, type }: RecordedOperation): boolean {
    // Keep a read-modify-write even if the write that it read is removed. It then counts as a blind write.
    return this.chained && f !== 'read' && (f !== 'cas' || type !== 'fail');
  }
}

function asBlindWrite(model: RecordedModel, operation: RecordedOperation): RecordedOperation {
  const effect = registerEffectOf(model, operation);
  return effect && 'made' in effect ? { ...operation, f: 'write', asked: effect.made } : operation;
}

/** Shrinks a non-linearizable history to a minimal one. Yields each candidate for the caller to check. */
export function* smallest(whole: HistorySubset): Generator<Operations, HistorySubset, boolean> {
  let part = whole;
  let piece = Math.ceil(part.members.length / 2);
  for (;;) {
    let smaller = false;
    for (let at = 0; at < part.members.length;) {
      const rest = part.without(part.members.slice(at, at + piece));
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
