/**
 * Explains a linearizability violation in words, using the operations that the checker gave as
 * evidence.
 */

import { isAnswered } from '../../engine/internal.ts';
import type { FoundViolation, OperationRecord, Scenario, Verdict } from '../../engine/internal.ts';
import type { OperationOutcomeCounts } from '../../app/run/recounts.ts';
import type { Messages } from '../text/en.ts';
import { personName } from '../text/names.ts';
import { requestedAmountOf } from './phone-text.ts';

/** The texts, scenario and operations that are needed to describe a linearizability violation. */
export interface EvidenceContext {
  readonly words: Messages;
  readonly scenario: Scenario;
  readonly operations: ReadonlyMap<number, OperationRecord>;
}

/** For each double spend in `violations`, returns every acknowledged payment made from the same version. */
export function doubleSpendPayments(
  operations: Iterable<OperationRecord>,
  violations: readonly FoundViolation[],
): readonly OperationRecord[] {
  const blames = new Set(
    violations.filter(({ kind }) => kind === 'fork').map(({ blame }) => blame),
  );
  if (blames.size === 0) return [];
  const payments = [...operations].filter(
    ({ outcome, op, seen }) => outcome === 'ok' && op.f !== 'read' && seen,
  );
  /**
   * The payments that were flagged as double spends, grouped by the version that they read. A group
   * may contain payments from different wallets, because every wallet's initial version has the
   * same id.
   */
  const blamed = new Map<number | undefined, OperationRecord[]>();
  for (const operation of payments.filter(({ id }) => blames.has(id))) {
    const same = blamed.get(operation.seen?.id);
    if (same) same.push(operation);
    else blamed.set(operation.seen?.id, [operation]);
  }
  return payments.filter(({ service, op, seen }) =>
    blamed
      .get(seen?.id)
      ?.some((operation) => operation.service === service && operation.op.key === op.key),
  );
}

export interface ViolationText {
  readonly headline: string;
  readonly detail: string;
}

export function evidenceContext(
  words: Messages,
  scenario: Scenario,
  operations: readonly OperationRecord[],
): EvidenceContext {
  return {
    words,
    scenario,
    operations: new Map(operations.map((operation) => [operation.id, operation])),
  };
}

export function clientName(
  { words, scenario }: EvidenceContext,
  operation: OperationRecord,
): string {
  return personName(words, scenario.clients[operation.client]?.id ?? '');
}

/** Returns the account balance that `version` holds, or null if no reply reported it. */
export function balanceOfVersion({ operations }: EvidenceContext, version: number): number | null {
  const writer = operations.get(version);
  if (writer?.outcome === 'ok' && writer.data !== undefined) return writer.data;
  for (const { seen } of operations.values()) if (seen?.id === version) return seen.data;
  return null;
}

export function violationText(evidence: EvidenceContext, violation: FoundViolation): ViolationText {
  const { words } = evidence;
  const blame = evidence.operations.get(violation.blame);
  if (!blame) return { headline: words.verdict.contradicts, detail: '' };
  if (violation.kind === 'fork') return forkText(evidence, violation, blame);
  return { headline: headlineOf(evidence, violation, blame), detail: words.verdict.noOrder };
}

/** Returns the newer write that the violating operation should have seen. */
function newerOf(
  { operations }: EvidenceContext,
  { versions }: FoundViolation,
): OperationRecord | undefined {
  const version = versions[1];
  return version === undefined ? undefined : operations.get(version);
}

function headlineOf(
  evidence: EvidenceContext,
  violation: FoundViolation,
  blame: OperationRecord,
): string {
  const { verdict } = evidence.words;
  const readerName = clientName(evidence, blame);
  const valueShown = blame.seen?.data ?? 0;
  const { wrongValue } = violation;
  if (wrongValue) {
    const expected = wrongValue.expected ?? 0;
    const actual = wrongValue.actual ?? 0;
    if (wrongValue.kind === 'decline') return verdict.wrongDecline({ readerName, balance: actual });
    if (wrongValue.kind === 'overdraft')
      return verdict.overdraft({ readerName, balance: expected });
    return verdict.wrongAmount({ readerName, valueShown: actual, balance: expected });
  }
  if (violation.kind === 'thin-air') return verdict.thinAir({ readerName, valueShown });
  const newer = newerOf(evidence, violation);
  const plain = verdict.order({ readerName });
  if (!newer || violation.kind === 'order') return plain;
  if (newer.client === blame.client && newer.outcome === 'ok')
    return verdict.own({ writerName: readerName });
  if (violation.kind === 'backwards') {
    const earlier = earlierReader(evidence, violation, blame);
    const valueSeen = earlier?.seen?.data;
    if (!earlier || valueSeen == null) return plain;
    return earlier.client === blame.client
      ? verdict.backwards({ readerName, valueSeen, laterValue: valueShown })
      : verdict.backwardsTwo({
          firstClient: clientName(evidence, earlier),
          valueSeen,
          secondClient: readerName,
          laterValue: valueShown,
        });
  }
  const valueWritten = balanceOfVersion(evidence, newer.id);
  if (newer.outcome !== 'ok' || valueWritten === null) return plain;
  const timeSinceWrite = Math.max(0, blame.finishedAt - newer.finishedAt);
  return verdict.stale({
    readerName,
    valueShown,
    timeSinceWrite,
    writerName: clientName(evidence, newer),
    valueWritten,
  });
}

/** Finds an operation that had already read the newer version before the stale read (`blame`) began. */
function earlierReader(
  { operations }: EvidenceContext,
  { versions, edges }: FoundViolation,
  blame: OperationRecord,
): OperationRecord | undefined {
  return edges
    .filter(({ from, why }) => why === 'reads-from' && from === versions[1])
    .flatMap(({ to }) => operations.get(to) ?? [])
    .find(
      (operation) =>
        operation.seen?.id === versions[1] && operation.finishedIndex < blame.invokedIndex,
    );
}

function forkText(
  evidence: EvidenceContext,
  violation: FoundViolation,
  blame: OperationRecord,
): ViolationText {
  const { verdict } = evidence.words;
  const payments = doubleSpendPayments(evidence.operations.values(), [violation]);
  const [first, second] = payments;
  const paymentCount = payments.length;
  const available = blame.seen?.data ?? 0;
  if (!first || !second) {
    return {
      headline: verdict.order({ readerName: clientName(evidence, blame) }),
      detail: verdict.noOrder,
    };
  }
  const sold = payments.reduce((sum, operation) => sum + requestedAmountOf(operation), 0);
  const firstClient = clientName(evidence, first);
  const secondClient = clientName(evidence, second);
  if (sold > available) {
    return {
      headline: verdict.paidFrom({ sold, available }),
      detail: verdict.paidFromWhy({ startBalance: available, paymentCount }),
    };
  }
  const two =
    firstClient === secondClient
      ? verdict.doubleSame({ writerName: firstClient, startBalance: available })
      : verdict.double({ firstClient, secondClient, startBalance: available });
  return {
    headline: paymentCount > 2 ? verdict.several({ paymentCount, startBalance: available }) : two,
    detail: verdict.noOrder,
  };
}

export function operationsWithReplies(
  operations: readonly OperationRecord[],
): readonly OperationRecord[] {
  return operations.filter(isAnswered);
}

/**
 * Puts one key's operations in a serial order by version. Returns null if the versions do not form
 * a single chain.
 */
export function sequentialOrder(
  operations: readonly OperationRecord[],
): readonly OperationRecord[] | null {
  const answers = operationsWithReplies(operations);
  const key = answers[0]?.op.key;
  if (answers.some((operation) => operation.op.key !== key || operation.seen === undefined))
    return null;
  const paid = (operation: OperationRecord): boolean =>
    operation.op.f !== 'read' && operation.outcome === 'ok';
  const first = answers.find(
    (operation) => !answers.some((other) => paid(other) && other.id === operation.seen?.id),
  );
  const order: OperationRecord[] = [];
  let version = first?.seen?.id;
  while (version !== undefined) {
    const here = answers.filter((operation) => operation.seen?.id === version);
    const next = here.filter(paid);
    if (next.length > 1) return null;
    order.push(...here.filter((operation) => !paid(operation)), ...next);
    version = next[0]?.id;
  }
  return order.length === answers.length ? order : null;
}

/** Returns the headline for a verdict that has no violation to describe. */
export function noViolationHeadline(
  { verdict: text }: Messages,
  verdict: Verdict,
  { answered, closed }: OperationOutcomeCounts,
): string {
  if (verdict === 'unknown') return text.notKnown;
  if (answered > 0) return text.fits;
  // Distinguish "all requests failed or timed out" from "no requests yet".
  return closed > 0 ? text.nobodyAnswered : text.nothingYet;
}
