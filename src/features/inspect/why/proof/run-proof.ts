import type {
  Because,
  OrderCycle,
  Explained,
  FoundViolation,
  Intervention,
  OperationRecord,
} from '../../../../engine/index.ts';
import { explainAmong, explainViolation } from '../../../../engine/index.ts';
import type { ProofMessages } from '../../../../i18n/proof/en.ts';
import { rivalsAmong, violationText } from '../../../../wording/evidence.ts';
import type { EvidenceContext } from '../../../../wording/evidence.ts';
import { causeText } from '../../../../views/proof/cause-text.ts';
import { operationLabeler } from './operation-labels.ts';
import type { OperationLabeler } from './operation-labels.ts';
import { validReplyText } from './valid-reply-text.ts';
import type { ProofDiagramModel } from '../../../../views/proof/picture.ts';
import { runPicture } from './run-picture.ts';

export interface RunProof {
  readonly headline: string;
  /** A sentence on what the conflicting payments have in common. Null unless more than two payments conflict. */
  readonly detail: string | null;
  readonly diagram: ProofDiagramModel;
  /** The operations in the diagram, starting with the one that got the wrong reply. */
  readonly operations: readonly OperationRecord[];
  /**
   * The two sentences that state the contradiction: the operation "must come after" another, "yet before it". Null if
   * the violation is not about the order of operations.
   */
  readonly orderSentences: { readonly after: string; readonly before: string } | null;
  readonly cause: string;
  readonly validResultsText: string | null;
}

/** Explains a violation in a simulated run. `interventions` must include both scripted and user-injected faults. */
export function runProof(
  text: ProofMessages,
  evidence: EvidenceContext,
  violation: FoundViolation,
  interventions: readonly Intervention[],
): RunProof {
  const { violation: simplified, operations, cycle } = simplify(evidence, violation);
  const { headline, detail } = violationText(evidence, simplified);
  const isCrowded = rivalsAmong(evidence.operations.values(), [simplified]).length > 2;
  return {
    headline,
    detail: isCrowded ? detail : null,
    operations,
    orderSentences: cycle && mustText(text, evidence, operations, cycle),
    cause: causeText(text, evidence, violation, interventions),
    validResultsText: validReplyText(text, evidence, simplified),
    diagram: runPicture({
      text,
      evidence,
      interventions,
      violation,
      operations,
      cycle,
    }),
  };
}

interface SimplifiedViolation {
  /** The violation to show. A generic `kind` is replaced by a specific one, such as a stale read, if the proof allows. */
  readonly violation: FoundViolation;
  readonly operations: readonly OperationRecord[];
  readonly cycle: OrderCycle | null;
}

function simplify(evidence: EvidenceContext, violation: FoundViolation): SimplifiedViolation {
  const { operations: ids, contradiction: cycle } = explained(evidence, violation);
  const operations = ids.flatMap((id) => evidence.operations.get(id) ?? []);
  const simplified = cycle ? reclassify(violation, operations, cycle.before) : violation;
  return { violation: simplified, operations, cycle };
}

/**
 * Builds the proof of a violation. Prefers a short proof from just the stale read, the write that it missed and the
 * write that it saw.
 */
function explained({ operations }: EvidenceContext, violation: FoundViolation): Explained {
  const { reader, missed } = violation.cause;
  const misled = operations.get(reader ?? -1);
  const direct = [misled, operations.get(missed ?? -1), operations.get(misled?.seen?.id ?? -1)];
  const members = [...new Set(direct.filter((operation) => operation !== undefined))];
  const found = misled ? explainAmong(members, misled.id) : null;
  return found ?? explainViolation(violation, (id) => operations.get(id));
}

/**
 * Uses the proof to classify a generic `order` violation as a double spend (`fork`), a `stale` read or a read that goes
 * `backwards`. The online checker cannot always tell these apart.
 */
function reclassify(
  violation: FoundViolation,
  operations: readonly OperationRecord[],
  [first, then]: readonly Because[],
): FoundViolation {
  const [misled] = operations;
  const missed = first && operations[first.to];
  if (violation.kind !== 'order' || !misled?.seen || !missed) return violation;
  if (first.why !== 'overwrite' || first.reader !== undefined) return violation;
  const plain = { ...violation, blame: misled.id };
  if (misled.op.f !== 'read' && misled.seen.id === missed.seen?.id) {
    return { ...plain, kind: 'fork', versions: [missed.id, misled.id] };
  }
  const versions = [misled.seen.id, missed.id];
  if (!then) return { ...plain, kind: 'stale', versions };
  if (then.why !== 'reads-from') return violation;
  const shown = { from: missed.id, to: operations[then.to]!.id, why: then.why };
  return { ...plain, kind: 'backwards', versions, edges: [shown] };
}

function mustText(
  text: ProofMessages,
  evidence: EvidenceContext,
  operations: readonly OperationRecord[],
  { after, before }: OrderCycle,
): NonNullable<RunProof['orderSentences']> {
  const name = operationLabeler(evidence, operations);
  const [a, b] = [operations[0]!, operations[1]!];
  // With just two operations by different clients, each can be labelled by its client's name alone.
  const involved = new Set(
    [...after, ...before].flatMap(({ from, to, reader = from }) => [from, to, reader]),
  );
  const isNameOnly = involved.size === 2 && a.client !== b.client;
  const briefly: OperationLabeler = (operation) => ({ ...name(operation), isNameOnly });
  const reasons = (steps: readonly Because[]): string[] =>
    steps.map((step) => reason(text, briefly, operations, step));
  return {
    after: text.must.after({
      operation: name(a),
      otherOperation: name(b),
      reasons: reasons(after),
    }),
    before: text.must.before({ reasons: reasons(before) }),
  };
}

function reason(
  { because: text }: ProofMessages,
  name: OperationLabeler,
  operations: readonly OperationRecord[],
  { from, to, why, reader }: Because,
): string {
  const [x, y] = [operations[from]!, operations[to]!];
  const [earlier, later] = [name(x), name(y)];
  switch (why) {
    case 'real-time':
    case 'session':
      return text.over({ earlier, later });
    case 'reads-from':
      return text.saw({ earlier, later });
    case 'update':
      return text.started({ earlier, later });
    case 'overwrite': {
      if (reader !== undefined)
        return text.missed({ earlier, later, witnessRead: name(operations[reader]!) });
      const valueShown = x.seen?.data ?? 0;
      return x.op.f === 'read'
        ? text.stillSaw({ earlier, later, valueShown })
        : text.stillStarted({ earlier, later, valueShown });
    }
  }
}
