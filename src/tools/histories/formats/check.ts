/**
 * Checks a parsed history with the engine's checkers, and decides whether their verdict can be
 * trusted.
 *
 * The checker is chosen from the history's data model and the options. Its verdict is then changed
 * to `unknown` if it depends on a guess about the input: an uncertain order of events, an inferred
 * initial value, the meaning of `nil`, or a field that was not understood. Where the input has
 * several possible interpretations, each is checked, and the verdicts must agree. An excerpt of a
 * longer history can show a violation, but can never pass.
 */

import {
  binarySearchFirst,
  isTransactional,
  judgeLinearizable,
  judgeRecordedWeakModel,
  judgeRecordedDomain,
  judgeTransactions,
  operationsOf,
  transactionsOf,
  markAnomalies,
  needsRealTime,
} from '../../../engine/internal.ts';
import type {
  IsolationJudgement,
  ModelVerdict,
  JudgeOptions,
  RecordedHistory,
  RecordedModel,
  Verdict,
} from '../../../engine/internal.ts';
import {
  divergenceKindOf,
  explainCausal,
  explainTransactions,
} from '../../../formats/history/explain.ts';
import { assumedZeroKeys } from '../../model/textbook/history.ts';
import { printTextbookHistory } from '../../model/textbook/print.ts';
import { withFilePositions } from './file-places.ts';
import { explainHistoryViolation } from './proof.ts';
import { explainsAllReadValues, withExplainedKeysOnly } from './excerpt.ts';
import { traceToFailedWrite } from './failed-writes.ts';
import { hasGuessedOperations, dependsOnGuessedInitialState } from './guesses.ts';
import { runCheckerForModel, withBestInitialState } from './judge.ts';
import type { AnyJudgement, HistoryCheckOptions } from './judge.ts';
import { TRANSACTION_LEVELS } from './judged.ts';
import type {
  FirstInvariantViolation,
  JudgedRecord,
  TransactionLevel,
  WeakerModel,
} from './judged.ts';
import { isUncheckedModel } from './models.ts';
import { withLiteralNil } from './nil-reads.ts';
import { HistoryFileError } from './problem.ts';
import { toBrokenRecord, historiesPerLog, alternativeOrderings } from './record.ts';
import type { ParsedHistoryRecord } from './record.ts';
import {
  missingReadWarnings,
  satisfiedEventualModelOf,
  initialValueWarnings,
  hasResults,
  mayHideViolation,
  timeoutWarnings,
} from './caveats.ts';
import { judgeTextbookHistory } from './textbook.ts';
import {
  unreadFieldOfWarning,
  createHistoryWarning,
  withoutIgnoredFieldWarnings,
} from './warnings.ts';

export type { JudgedRecord };

/** Checks one history from a file, and returns its verdict with the explanation and warnings. */
export function judgeRecord(
  read: ParsedHistoryRecord,
  options: HistoryCheckOptions = {},
): JudgedRecord {
  if (read.kind !== 'history') return judgeAsRead(read, options);
  const record = {
    ...read,
    warnings: withoutIgnoredFieldWarnings(read.warnings, options.ignoredFields),
  };
  const found = judgeAsRead(record, options);
  if (found.kind !== 'history') return found;
  const judged =
    found.judgement.verdict === 'ok' ? downgradeDoubtfulPass(record, found, options) : found;
  const violationEvent = record.eventNumbers[judged.judgement.firstBad ?? -1] ?? null;
  return {
    ...judged,
    explanation: judged.explanation && withFilePositions(judged.explanation, record),
    ...(violationEvent !== null && { violationEvent }),
    ...(record.sortedBy && { sortedBy: record.sortedBy }),
    ...(record.duplicates && { duplicates: record.duplicates }),
    ...(record.textbook && {
      textbook: {
        text: printTextbookHistory(record.textbook),
        isTimed: record.textbook.isTimed,
        assumedZeroKeys: assumedZeroKeys(record.textbook),
      },
    }),
  };
}

/**
 * Changes a pass into an undecided result if the pass depends on a guess, or if a warning could
 * hide a violation.
 */
function downgradeDoubtfulPass(
  record: HistoryRecord,
  passed: JudgedHistory,
  options: HistoryCheckOptions,
): JudgedHistory {
  const { counts: _, ...judged } = passed;
  const undecided: JudgedHistory = {
    ...judged,
    judgement: { ...judged.judgement, verdict: 'unknown' },
    isolation: judged.isolation && { verdict: 'unknown', anomalies: [] },
  };
  const literal = withLiteralNil(record);
  if (literal && bareVerdict({ ...record, history: literal }, options) !== 'ok') {
    const models = { lenient: record.history.model, literal: literal.model };
    return {
      ...undecided,
      unknownBecause: 'nil-reads',
      warnings: [...judged.warnings, createHistoryWarning('nil-reads', models)],
      ...(!options.weakerModel && {
        judgement: { ...undecided.judgement, model: literal.model },
      }),
    };
  }
  const isGuessed = dependsOnGuessedInitialState(record, judged.init, (init) => {
    const history = { ...(literal ?? record.history), init };
    return bareVerdict({ ...record, history, initialCandidates: [] }, options) === 'ok';
  });
  const isExcused = judged.warnings.some((caveat) =>
    mayHideViolation(caveat, record.declaresModel),
  );
  if (!isGuessed && !isExcused) return passed;
  const unreadFields = [
    ...new Set(judged.warnings.flatMap((caveat) => unreadFieldOfWarning(caveat) ?? [])),
  ];
  return { ...undecided, unknownBecause: isGuessed ? 'initial' : 'caveat', unreadFields };
}

function judgeAsRead(record: ParsedHistoryRecord, options: HistoryCheckOptions): JudgedRecord {
  if (record.kind === 'broken') return record;
  const model = record.kind === 'history' ? record.history.model : null;
  if (options.requestedModels && !(model && isTransactional(model)))
    return toBrokenRecord(
      new HistoryFileError('not-transactional', record.line, { model: model ?? 'sessions' }),
      record.id,
    );
  if (record.kind === 'transactions') return judgeSessions(record);
  if (isUncheckedModel(record.history.model)) return uncheckedRecord(record);
  const { weakerModel } = options;
  if (record.textbook && (weakerModel || !record.textbook.isTimed))
    return judgeTextbookHistory(record, record.textbook, weakerModel);
  const found = weakerModel
    ? judgeWeaker(record, weakerModel, options)
    : judgeHistory(record, options);
  if (found.kind !== 'history') return found;
  const operations = found.judgement.operations - (record.excerpt?.outsideWrites ?? 0);
  // Mark an excerpt's isolation result as unproven. A weaker model that holds in the excerpt may
  // not hold in the whole history.
  const isolation =
    record.excerpt && found.isolation
      ? { ...found.isolation, isUnproven: true as const }
      : found.isolation;
  const judged = { ...found, isolation, judgement: { ...found.judgement, operations } };
  const unknownBecause = doubtAbout(record, judged, options);
  if (unknownBecause === null) return withCounts(record, judged);
  const onOtherKey = unknownBecause === 'excerpt' && violationOnShownKey(record, judged, options);
  if (onOtherKey) return onOtherKey;
  return {
    ...judged,
    unknownBecause,
    judgement: { ...judged.judgement, verdict: 'unknown', firstBad: null, witness: null },
    isolation: judged.isolation && {
      ...(unknownBecause === 'no-real-time' && judged.isolation),
      verdict: 'unknown',
      anomalies: [],
    },
    ...((unknownBecause === 'excerpt' || unknownBecause === 'out-of-order') && {
      breaches: [],
      satisfiedEventualModel: null,
    }),
    explanation: null,
    violationLine: null,
    warnings: [
      ...new Set([
        ...record.warnings,
        ...(unknownBecause === 'out-of-order' ? [record.disorder!.warning] : []),
      ]),
    ],
  };
}

function withCounts(record: HistoryRecord, judged: JudgedHistory): JudgedRecord {
  if (record.excerpt) return judged;
  const { counts } = markAnomalies({
    ...(withLiteralNil(record) ?? record.history),
    init: judged.init,
  });
  return Object.keys(counts).length > 0 ? { ...judged, counts } : judged;
}

/**
 * Checks an excerpt again with only the keys whose writes it contains, and returns the result if it
 * is a violation. This way, a key with missing writes cannot hide a violation on another key.
 */
function violationOnShownKey(
  record: HistoryRecord,
  { judgement: { verdict, operations } }: JudgedHistory,
  options: HistoryCheckOptions,
): JudgedRecord | null {
  const { model, events } = record.history;
  if (verdict !== 'violated' || record.excerpt?.hasGap) return null;
  const shown = withExplainedKeysOnly(model, events);
  if (!explainsAllReadValues(model, shown)) return null;
  const judged = judgeRecord({ ...record, history: { ...record.history, events: shown } }, options);
  if (judged.kind !== 'history' || judged.judgement.verdict !== 'violated') return null;
  return { ...judged, judgement: { ...judged.judgement, operations } };
}

const bareVerdict = (record: ParsedHistoryRecord, options: HistoryCheckOptions) =>
  recordVerdict(judgeAsRead(record, { ...options, explained: false }));

/**
 * Returns the reason why a verdict may reflect how the file was interpreted instead of how the
 * system behaved, or null if the verdict can be trusted.
 */
function doubtAbout(
  record: HistoryRecord,
  { judgement: { verdict } }: JudgedHistory,
  options: HistoryCheckOptions,
) {
  if (verdict === 'violated' && hasGuessedOperations(record)) return 'guessed';
  const { model, events, isUntimed } = record.history;
  // An excerpt can prove a violation, but never that there is none, so any other verdict on an
  // excerpt is in doubt.
  const isShown =
    verdict === 'violated' && (isTransactional(model) || explainsAllReadValues(model, events));
  if (record.excerpt && (!isShown || record.excerpt.hasGap)) return 'excerpt';
  const verdictOf = (other: ParsedHistoryRecord) => bareVerdict(other, options);
  const disagrees = (other: ParsedHistoryRecord): boolean =>
    verdict === 'ok' ? verdictOf(other) !== 'ok' : verdictOf(other) === 'ok';
  if (verdict !== 'unknown' && alternativeOrderings(record).some(disagrees)) return 'out-of-order';
  if (
    verdict === 'violated' &&
    historiesPerLog(record)?.every((log) => verdictOf(log) !== 'violated')
  )
    return 'out-of-order';
  if (verdict !== 'ok') return null;
  // If no operation has a result, the file may have been misparsed.
  if (!hasResults(record.history) && !record.declaresModel) return 'unanswered';
  if (isUntimed && !options.requestedModels && !options.weakerModel) return 'no-real-time';
  return record.otherReadings?.some((other) => verdictOf(other) !== 'ok') ? 'ambiguous' : null;
}

/**
 * The kinds of invariant violation that by themselves prove a history non-linearizable. After one of these, the
 * linearizability search is needed only to locate the first violating event.
 */
const DECISIVE: ReadonlySet<string> = new Set(['total', 'missing', 'counter']);
const STEPS_TO_LOCATE = 200_000;

function judgeHistory(record: HistoryRecord, options: HistoryCheckOptions): JudgedRecord {
  const { id, line, eventLines, initialCandidates } = record;
  const breachesOf = (history: RecordedHistory): readonly FirstInvariantViolation[] =>
    Object.values(judgeRecordedDomain(history)).flatMap(({ first }) => first ?? []);
  const likely = breachesOf(record.history);
  const isBreached = likely.some(({ kind }) => DECISIVE.has(kind));
  const budget = isBreached ? { maxSteps: STEPS_TO_LOCATE, ...options } : options;
  const history = withBestInitialState(record, budget);
  const found = runCheckerForModel(history, budget);
  const judgement: AnyJudgement = isBreached ? { ...found, verdict: 'violated' } : found;
  const { verdict, firstBad } = judgement;
  const { model, init } = history;
  const lacksTimes = history.isUntimed && options.requestedModels?.some(needsRealTime);
  const undecided = lacksTimes ? 'untimed' : 'why' in judgement ? judgement.why : undefined;
  const proof =
    verdict === 'violated' ? explainHistoryViolation(history, judgement, options) : null;
  // Do not look for a failed write in a counter's explanation, because a total does not show which
  // additions it includes.
  const explanation =
    proof && !model.endsWith('counter')
      ? traceToFailedWrite(proof, operationsOf(history.events), init)
      : proof;
  const isEmpty = EMPTY_AT_FIRST.has(model) || (model === 'bank' && init === null);
  return {
    kind: 'history',
    id,
    line,
    unknownBecause: verdict === 'unknown' ? (undecided ?? 'budget') : null,
    init,
    inferredInitial: initialCandidates.length > 0 && !isEmpty ? { value: init } : null,
    judgement,
    isolation: 'anomalies' in judgement ? isolationOf(judgement) : null,
    breaches: history === record.history ? likely : breachesOf(history),
    ...('requestedModels' in judgement && { requestedModels: judgement.requestedModels }),
    explanation,
    ...('divergence' in judgement &&
      judgement.divergence && {
        divergenceKind: divergenceKindOf(
          judgement.divergence,
          judgement.isDiffering,
          operationsOf(history.events),
        ),
      }),
    violationLine: lineOf(eventLines, firstBad),
    satisfiedEventualModel: verdict === 'ok' ? null : satisfiedEventualModelOf(history),
    warnings: [
      ...record.warnings,
      ...initialValueWarnings(initialCandidates, verdict),
      ...(verdict === 'violated'
        ? timeoutWarnings(record.timeoutIndexes, eventLines, explanation)
        : []),
      ...missingReadWarnings(history, judgement),
    ],
  };
}

/**
 * Builds the result for a history that is not checked for linearizability, such as a history of
 * CRDTs or payments. The verdict is `unknown`, since nothing was tested.
 */
function uncheckedRecord({ id, line, history, warnings }: HistoryRecord): JudgedRecord {
  const { model, init, events } = history;
  const isMerging = model === 'merging';
  const operations = operationsOf(events).length;
  const judgement = unsearched(model, 'unknown', operations, null);
  return {
    ...NOT_SEARCHED,
    id,
    line,
    unknownBecause: isMerging ? 'merges' : null,
    init,
    judgement,
    explanation: null,
    violationLine: null,
    warnings: isMerging
      ? warnings
      : [...warnings, createHistoryWarning('not-registers', { n: operations })],
  };
}

/** Default result fields for when no linearizability search was run. */
const NOT_SEARCHED = {
  kind: 'history',
  inferredInitial: null,
  isolation: null,
  breaches: [],
  satisfiedEventualModel: null,
} as const;

const unsearched = (
  model: RecordedModel | WeakerModel,
  verdict: Verdict,
  operations: number,
  firstBad: number | null,
) => ({ model, verdict, operations, firstBad, witness: null, steps: 0 });

const isolationOf = ({ verdict, anomalies, holds, isUnproven }: IsolationJudgement) => ({
  verdict,
  anomalies,
  ...(holds !== undefined && { holds }),
  ...(isUnproven && { isUnproven }),
});

type JudgedHistory = JudgedRecord & { readonly kind: 'history' };
type HistoryRecord = ParsedHistoryRecord & { readonly kind: 'history' };

const EMPTY_AT_FIRST: ReadonlySet<RecordedModel> = new Set(['rw-register', 'list-append', 'mutex']);

function judgeSessions({
  id,
  line,
  sessions,
}: ParsedHistoryRecord & { kind: 'transactions' }): JudgedRecord {
  const transactions = transactionsOf(sessions);
  const judged: Readonly<Record<TransactionLevel, ModelVerdict>> = judgeTransactions(transactions);
  const first = TRANSACTION_LEVELS.find((level) => judged[level].proof !== null);
  return {
    kind: 'transactions',
    id,
    line,
    verdicts: { rc: judged.rc.verdict, ra: judged.ra.verdict, cc: judged.cc.verdict },
    explanation: first ? explainTransactions(judged[first].proof!, transactions) : null,
  };
}

const IMPLIED: ModelVerdict = { verdict: 'ok', why: null, proof: null };

/** Checks a register history for a weaker model, using each session's order and ignoring real time. */
function judgeWeaker(
  record: HistoryRecord,
  model: WeakerModel,
  options: JudgeOptions,
): JudgedRecord {
  const { id, line, eventLines, warnings } = record;
  const history = withBestInitialState(record, options);
  const { events } = history;
  const judge = (until: number): ModelVerdict | null =>
    judgeRecordedWeakModel(
      { ...history, events: events.slice(0, until) },
      model === 'causal' ? 'causal-convergence' : model,
    );
  const found = judge(events.length);
  if (found === null) {
    return toBrokenRecord(new HistoryFileError('not-causal', line, { model: history.model }), id);
  }
  // If the check ran out of its search budget, try linearizability instead. It can be checked one
  // key at a time, and a linearizable history satisfies every weaker model.
  const isLinearizable =
    found.why === 'budget' && judgeLinearizable(history, { explained: false }).verdict === 'ok';
  const { verdict, why: unknownBecause, proof } = isLinearizable ? IMPLIED : found;
  const operations = operationsOf(events);
  const holds = (until: number): boolean => judge(until)?.verdict !== 'violated';
  const bad = verdict === 'violated' ? firstBad(events.length, holds) : null;
  return {
    ...NOT_SEARCHED,
    id,
    line,
    unknownBecause,
    init: history.init,
    judgement: unsearched(model, verdict, operations.length, bad),
    explanation:
      proof && traceToFailedWrite(explainCausal(proof, operations), operations, history.init),
    violationLine: lineOf(eventLines, bad),
    warnings: [...warnings, ...initialValueWarnings(record.initialCandidates, verdict)],
  };
}

const lineOf = (lines: readonly number[] | null, event: number | null): number | null =>
  lines === null || event === null ? null : lines[event]!;

/** Binary-searches the history's prefixes for the first event after which `holds` is false. */
const firstBad = (events: number, holds: (until: number) => boolean): number =>
  binarySearchFirst(1, events, (until) => !holds(until)) - 1;

export function recordVerdict(judged: JudgedRecord): Verdict | 'broken' {
  if (judged.kind === 'broken') return 'broken';
  if (judged.kind === 'history') return judged.judgement.verdict;
  return worst(Object.values(judged.verdicts));
}

function worst(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes('violated')) return 'violated';
  return verdicts.includes('unknown') ? 'unknown' : 'ok';
}
