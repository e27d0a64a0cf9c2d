/** Verdicts in words: a contradiction's sentence, and the one order that fits. See why has the rest. */
import type { FoundViolation, OperationRecord, Scenario, Verdict } from '../../engine/index.ts';
import { isAnswered } from '../../store/run/recounts.ts';
import type { Outcomes } from '../../store/run/recounts.ts';
import type { Messages } from '../../words/en.ts';
import { personName } from '../../words/names.ts';
import { amountAsked } from './phone-text.ts';

/** Everything a sentence about a run draws on. */
export interface Case {
  readonly words: Messages;
  readonly scenario: Scenario;
  readonly operations: ReadonlyMap<number, OperationRecord>;
}

/**
 * Every payment that was told yes from the same balance as the ones that proved one of these contradictions: a
 * third one proves nothing more, and was paid all the same. In their order.
 */
export function rivalsAmong(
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
  /** By the version they started from. All wallets begin with version 0. */
  const blamed = new Map<number | undefined, OperationRecord[]>();
  for (const one of payments.filter(({ id }) => blames.has(id))) {
    const same = blamed.get(one.seen?.id);
    if (same) same.push(one);
    else blamed.set(one.seen?.id, [one]);
  }
  return payments.filter(({ service, op, seen }) =>
    blamed.get(seen?.id)?.some((one) => one.service === service && one.op.key === op.key),
  );
}

export interface ViolationText {
  readonly headline: string;
  readonly detail: string;
}

export function caseOf(
  words: Messages,
  scenario: Scenario,
  operations: readonly OperationRecord[],
): Case {
  return { words, scenario, operations: new Map(operations.map((one) => [one.id, one])) };
}

export function clientName({ words, scenario }: Case, operation: OperationRecord): string {
  return personName(words, scenario.clients[operation.client]?.id ?? '');
}

/** Rupees of a version as somebody was told them, never as they were asked for; null: nobody was. */
function dataOf({ operations }: Case, version: number): number | null {
  const writer = operations.get(version);
  if (writer?.outcome === 'ok' && writer.data !== undefined) return writer.data;
  for (const { seen } of operations.values()) if (seen?.id === version) return seen.data;
  return null;
}

/** Line 1 plain, line 2 what it rests on. */
export function violationText(all: Case, violation: FoundViolation): ViolationText {
  const { words } = all;
  const blame = all.operations.get(violation.blame);
  if (!blame) return { headline: words.verdict.contradicts, detail: '' };
  if (violation.kind === 'fork') return forkText(all, violation, blame);
  return { headline: headlineOf(all, violation, blame), detail: words.verdict.noOrder };
}

/** The write that the misled answer should have shown. */
function newerOf({ operations }: Case, { versions }: FoundViolation): OperationRecord | undefined {
  const version = versions[1];
  return version === undefined ? undefined : operations.get(version);
}

function headlineOf(all: Case, violation: FoundViolation, blame: OperationRecord): string {
  const { verdict } = all.words;
  const b = clientName(all, blame);
  const shown = blame.seen?.data ?? 0;
  if (violation.kind === 'thin-air') return verdict.thinAir({ b, shown });
  const newer = newerOf(all, violation);
  const plain = verdict.order({ b });
  if (!newer || violation.kind === 'order') return plain;
  if (newer.client === blame.client && newer.outcome === 'ok') return verdict.own({ a: b });
  if (violation.kind === 'backwards') {
    const earlier = earlierReader(all, violation, blame);
    const saw = earlier?.seen?.data;
    if (!earlier || saw == null) return plain;
    return earlier.client === blame.client
      ? verdict.backwards({ b, saw, later: shown })
      : verdict.backwardsTwo({ a: clientName(all, earlier), saw, b, later: shown });
  }
  const made = dataOf(all, newer.id);
  if (newer.outcome !== 'ok' || made === null) return plain;
  const after = Math.max(0, blame.finishedAt - newer.finishedAt);
  return verdict.stale({ b, shown, after, a: clientName(all, newer), made });
}

/** Who was shown the newer version before the misled one asked: the proof's own edge says so. */
function earlierReader(
  { operations }: Case,
  { versions, edges }: FoundViolation,
  blame: OperationRecord,
): OperationRecord | undefined {
  return edges
    .filter(({ from, why }) => why === 'reads-from' && from === versions[1])
    .flatMap(({ to }) => operations.get(to) ?? [])
    .find((one) => one.seen?.id === versions[1] && one.finishedIndex < blame.invokedIndex);
}

function forkText(all: Case, violation: FoundViolation, blame: OperationRecord): ViolationText {
  const { verdict } = all.words;
  const payments = rivalsAmong(all.operations.values(), [violation]);
  const [first, second] = payments;
  const n = payments.length;
  const had = blame.seen?.data ?? 0;
  if (!first || !second) {
    return { headline: verdict.order({ b: clientName(all, blame) }), detail: verdict.noOrder };
  }
  const paid = payments.reduce((sum, one) => sum + amountAsked(one), 0);
  const [a, b] = [clientName(all, first), clientName(all, second)];
  if (paid > had) {
    return {
      headline: verdict.paidFrom({ paid, had }),
      detail: verdict.paidFromWhy({ had, n }),
    };
  }
  const two = a === b ? verdict.doubleSame({ a, had }) : verdict.double({ a, b, had });
  return { headline: n > 2 ? verdict.several({ n, had }) : two, detail: verdict.noOrder };
}

/** Operations that were answered: the answers a verdict is about. */
export function answersOf(operations: readonly OperationRecord[]): readonly OperationRecord[] {
  return operations.filter(isAnswered);
}

/**
 * The answers of one key in an order that explains them all, found by following each version to the
 * payment that started from it. Null when the answers do not form one such chain.
 */
export function oneOrder(
  operations: readonly OperationRecord[],
): readonly OperationRecord[] | null {
  const answers = answersOf(operations);
  const key = answers[0]?.op.key;
  if (answers.some((one) => one.op.key !== key || one.seen === undefined)) return null;
  const paid = (one: OperationRecord): boolean => one.op.f !== 'read' && one.outcome === 'ok';
  const first = answers.find(
    (one) => !answers.some((other) => paid(other) && other.id === one.seen?.id),
  );
  const order: OperationRecord[] = [];
  let version = first?.seen?.id;
  while (version !== undefined) {
    const here = answers.filter((one) => one.seen?.id === version);
    const next = here.filter(paid);
    if (next.length > 1) return null;
    order.push(...here.filter((one) => !paid(one)), ...next);
    version = next[0]?.id;
  }
  return order.length === answers.length ? order : null;
}

/** What the board says while nothing contradicts. */
export function plainHeadline(
  { verdict: says }: Messages,
  verdict: Verdict,
  { answered, closed }: Outcomes,
): string {
  if (verdict === 'unknown') return says.notKnown;
  if (answered > 0) return says.fits;
  // Refused, or left without an answer, is not the same as not asked.
  return closed > 0 ? says.nobodyAnswered : says.nothingYet;
}
