import { firstUnder, judgeConvergence, judgeLinearizable } from '../../engine/index.ts';
import type {
  ConvergenceJudgement,
  Judgement,
  JudgeOptions,
  RecordedEvent,
  RecordedHistory,
  RecordedModel,
  Verdict,
} from '../../engine/index.ts';
import type { Explanation } from './explain.ts';
import type { InitialCandidates } from './initial.ts';
import { isTransaction, misfit } from './models.ts';
import { inputExcerpt } from './problem.ts';
import { warning, Warnings } from './warnings.ts';
import type { RecordWarning } from './warnings.ts';

/** True if any operation returned a result. Under `cas-strict`, a failed compare-and-set counts as one. */
export const hasResults = ({ model, events }: RecordedHistory): boolean =>
  events.some(
    ({ type, f }) => type === 'ok' || (model === 'cas-strict' && type === 'fail' && f === 'cas'),
  );

const READS: readonly unknown[] = ['read', 'r', 'get', 'dequeue', 'drain'];
const isRead = ({ f, value }: RecordedEvent): boolean =>
  READS.includes(f) || (isTransaction(value) && value.some(([step]) => READS.includes(step)));

/** Warns if the verdict depends on a doubtful initial value, such as one that may have leaked from another key. */
export function initialWarnings(
  beginnings: readonly InitialCandidates[],
  init: unknown,
  verdict: Verdict,
): readonly RecordWarning[] {
  const warnings = new Warnings();
  for (const { key, value, isRejected, isOfOtherKey } of beginnings.flatMap(
    ({ suspectValues = [] }) => suspectValues,
  )) {
    const parameters = { what: inputExcerpt(key === null ? value : { [key]: value }) };
    const isChosen = JSON.stringify(firstUnder(init, key)) === JSON.stringify(value);
    if (isRejected && verdict === 'violated') warnings.add('initial-rejected', null, parameters);
    if (isChosen && verdict === 'ok')
      warnings.add(
        isOfOtherKey ? 'initial-of-other-key' : 'initial-written-later',
        null,
        parameters,
      );
  }
  return warnings.all;
}

/** Warns of a write that timed out but is recorded as failed: the one that was read, or else the first. */
export function timeoutWarnings(
  timeouts: readonly number[],
  lines: readonly number[] | null,
  explanation: Explanation | null,
): readonly RecordWarning[] {
  const isRefused = explanation?.flaw === 'refused';
  const event = timeouts.find(
    (end) => !isRefused || explanation.operations.some(({ at }) => !at || at.end === end),
  );
  return event === undefined ? [] : [warning('timeout-as-fail', {}, lines?.[event] ?? null)];
}

export function answerWarnings(
  history: RecordedHistory,
  judgement: Judgement | ConvergenceJudgement,
  options: JudgeOptions,
): readonly RecordWarning[] {
  if ('divergence' in judgement && judgement.why === 'behind') {
    return [warning('behind', { processes: inputExcerpt(judgement.behind.join(', ')) })];
  }
  if (judgement.verdict !== 'ok') return [];
  if (!hasResults(history)) return [warning('no-answers')];
  const reads = history.events.filter(isRead);
  const answers = reads.filter(({ type }) => type === 'ok');
  if (reads.length > 0 && answers.length === 0) return [warning('no-reads')];
  if ('divergence' in judgement) {
    const { unchecked: n, isDiffering } = judgement;
    return [
      ...(n > 0 ? [warning('unchecked', { n })] : []),
      ...(isDiffering ? [warning('final-reads-differ')] : []),
    ];
  }
  if (history.model !== 'cas-jepsen' || answers.every(({ value }) => value !== null)) return [];
  const literal = { ...history, model: 'cas-register' } as const;
  const { verdict } = judgeLinearizable(literal, { ...options, explained: false });
  return verdict === 'ok' ? [] : [warning('nil-reads')];
}

const WEAKER: Partial<Record<RecordedModel, RecordedModel>> = {
  set: 'eventual-set',
  counter: 'eventual-counter',
};

/** Returns `eventual-set` or `eventual-counter` if the history satisfies that weaker model, else null. */
export function convergentModel(history: RecordedHistory): RecordedModel | null {
  const model = WEAKER[history.model];
  if (!model || history.events.some((event) => misfit(model, event) !== null)) return null;
  const { verdict, isDiffering } = judgeConvergence({ ...history, model });
  return verdict === 'ok' && !isDiffering ? model : null;
}
