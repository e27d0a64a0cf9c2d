/** A contradiction of the run on screen as See why tells and draws it. */
import type {
  Because,
  Contradiction,
  Explained,
  FoundViolation,
  Intervention,
  OperationRecord,
} from '../../engine/index.ts';
import { explainAmong, explainViolation } from '../../store/run/contradictions.ts';
import type { ProofMessages } from '../../words/load-proof.ts';
import { rivalsAmong, violationText } from '../told/evidence.ts';
import type { Case } from '../told/evidence.ts';
import { causeText } from './cause-text.ts';
import { deedsAmong } from './deeds.ts';
import type { NameDeed } from './deeds.ts';
import { fineText } from './fine-text.ts';
import type { Picture } from './picture.ts';
import { runPicture } from './run-picture.ts';

export interface RunProof {
  readonly headline: string;
  /** Where more payments are counted than the two that prove it: what they share. */
  readonly detail: string | null;
  readonly picture: Picture;
  /** The operations that are drawn, the misled one first. */
  readonly operations: readonly OperationRecord[];
  /** "... must come after ..., because ...;" and "yet before it, because ..."; null: no order is at fault. */
  readonly must: { readonly after: string; readonly before: string } | null;
  readonly cause: string;
  readonly fine: string | null;
}

/** `acts`: all that was done to the network, by the scenario or by hands. */
export function runProof(
  says: ProofMessages,
  all: Case,
  violation: FoundViolation,
  acts: readonly Intervention[],
): RunProof {
  const { told, operations, contradiction } = plainly(all, violation);
  const { headline, detail } = violationText(all, told);
  const isCrowded = rivalsAmong(all.operations.values(), [told]).length > 2;
  return {
    headline,
    detail: isCrowded ? detail : null,
    operations,
    must: contradiction && mustText(says, all, operations, contradiction),
    cause: causeText(says, all, violation),
    fine: fineText(says, all, told),
    picture: runPicture({ says, all, acts, violation, operations, contradiction }),
  };
}

/** The one plain sentence of it alone. */
export const runHeadline = (all: Case, violation: FoundViolation): string =>
  violationText(all, plainly(all, violation).told).headline;

interface Plain {
  /** Of the plainest kind that the proof allows. */
  readonly told: FoundViolation;
  readonly operations: readonly OperationRecord[];
  readonly contradiction: Contradiction | null;
}

function plainly(all: Case, violation: FoundViolation): Plain {
  const { operations: ids, contradiction } = explained(all, violation);
  const operations = ids.flatMap((id) => all.operations.get(id) ?? []);
  const told = contradiction ? retold(violation, operations, contradiction.before) : violation;
  return { told, operations, contradiction };
}

/** Whoever missed a payment and that payment may say it all; else the whole proof is asked. */
function explained({ operations }: Case, violation: FoundViolation): Explained {
  const { reader, missed } = violation.cause;
  const misled = operations.get(reader ?? -1);
  const direct = [misled, operations.get(missed ?? -1), operations.get(misled?.seen?.id ?? -1)];
  const members = [...new Set(direct.filter((one) => one !== undefined))];
  const found = misled ? explainAmong(members, misled.id) : null;
  return found ?? explainViolation(violation, (id) => operations.get(id));
}

/**
 * After a contradiction the live check begins anew, and knows of some later ones only that no order
 * explains them. The steps of the proof tell which of the plain kinds they are.
 */
function retold(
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
  says: ProofMessages,
  all: Case,
  operations: readonly OperationRecord[],
  { after, before }: Contradiction,
): NonNullable<RunProof['must']> {
  const name = deedsAmong(all, operations);
  const [a, b] = [operations[0]!, operations[1]!];
  // One operation of each of two people: whose it is says which.
  const involved = new Set(
    [...after, ...before].flatMap(({ from, to, reader = from }) => [from, to, reader]),
  );
  const brief = involved.size === 2 && a.client !== b.client;
  const briefly: NameDeed = (one) => ({ ...name(one), brief });
  const reasons = (steps: readonly Because[]): string[] =>
    steps.map((step) => reason(says, briefly, operations, step));
  return {
    after: says.must.after({ a: name(a), b: name(b), because: reasons(after) }),
    before: says.must.before({ because: reasons(before) }),
  };
}

function reason(
  { because: says }: ProofMessages,
  name: NameDeed,
  operations: readonly OperationRecord[],
  { from, to, why, reader }: Because,
): string {
  const [x, y] = [operations[from]!, operations[to]!];
  const [a, b] = [name(x), name(y)];
  switch (why) {
    case 'real-time':
    case 'session':
      return says.over({ a, b });
    case 'reads-from':
      return says.saw({ a, b });
    case 'update':
      return says.started({ a, b });
    case 'overwrite': {
      if (reader !== undefined) return says.missed({ a, b, c: name(operations[reader]!) });
      const shown = x.seen?.data ?? 0;
      return x.op.f === 'read'
        ? says.stillSaw({ a, b, shown })
        : says.stillStarted({ a, b, shown });
    }
  }
}
