/**
 * Builds the explanation of a violation in a history: a few operations that together prove it. The
 * method depends on the data model and on the kind of violation.
 */
import { initialValueFor, recordedOperationsOf } from '../../../engine/internal.ts';
import type { RecordedHistory, RecordedOperation } from '../../../engine/internal.ts';
import {
  explainDivergence,
  explainViolationFromWitness,
  explainUnprovenViolation,
  flawOfAnomaly,
} from '../../../formats/history/explain.ts';
import type { HistoryExplanation } from '../../../formats/history/explain.ts';
import type { AnyJudgement, HistoryCheckOptions } from './judge.ts';
import { findShortSetProof } from './set-proof.ts';

const MAX_SHORT_PROOF_OPERATIONS = 3;

/**
 * Explains a violation in which a read of a set returned an element that no client had started to
 * add. `firstBad` is the position of that read's completion. Returns null if the read has no such
 * element.
 */
function inventedElement(
  { init }: RecordedHistory,
  operations: readonly RecordedOperation[],
  firstBad: number | null,
): HistoryExplanation | null {
  const read = operations.find(
    ({ f, type, end }) => end === firstBad && f === 'read' && type === 'ok',
  );
  if (!read) return null;
  const added = operations
    .filter(({ f, key, call }) => f === 'add' && key === read.key && call < read.end)
    .map(({ asked }) => asked);
  const first = [initialValueFor(init, read.key) ?? []].flat();
  const known = new Set([...first, ...added].map((element) => JSON.stringify(element)));
  const value = (read.answered as readonly unknown[]).find(
    (element) => !known.has(JSON.stringify(element)),
  );
  if (value === undefined) return null;
  return explainDivergence(
    { kind: 'unexpected', read: read.index, source: null, value },
    operations,
  );
}

export function explainHistoryViolation(
  history: RecordedHistory,
  judgement: AnyJudgement,
  options: HistoryCheckOptions,
): HistoryExplanation | null {
  const operations = recordedOperationsOf(history.events);
  const { witness, firstBad } = judgement;
  if ('divergence' in judgement) return explainDivergence(judgement.divergence!, operations);
  const invented = history.model === 'set' && inventedElement(history, operations, firstBad);
  if (invented) return invented;
  const isLongSet =
    history.model === 'set' &&
    (witness?.operations.length ?? Infinity) > MAX_SHORT_PROOF_OPERATIONS;
  const short =
    isLongSet &&
    firstBad !== null &&
    options.explained !== false &&
    findShortSetProof(history, firstBad, options);
  if (short) return short;
  if (!witness) return firstBad === null ? null : explainUnprovenViolation(firstBad, operations);
  const proof = explainViolationFromWitness(witness, operations);
  const flaw = 'anomalies' in judgement ? flawOfAnomaly(judgement.anomalies[0]?.name) : null;
  const members = proof.operations.map((operation) =>
    history.isUntimed ? { ...operation, at: null } : operation,
  );
  return { ...proof, operations: members, flaw: flaw ?? proof.flaw };
}
