/** A record of a file with what the checkers say of it: what the page and the command line show. */
import {
  byKey,
  isEventual,
  isTransactional,
  judgeConvergence,
  judgeIsolation,
  judgeLinearizable,
  judgeRecorded,
  judgeRecordedDomain,
  judgeTransactions,
  operationsOf,
  transactionsOf,
} from '../engine/index.ts';
import type {
  ConvergenceJudgement,
  DomainJudged,
  IsolationJudgement,
  Judged,
  Judgement,
  JudgeOptions,
  RecordedHistory,
  RecordedModel,
  Verdict,
} from '../engine/index.ts';
import {
  explainCausal,
  explainDivergence,
  explainHistory,
  flawOfAnomaly,
  explainTransactions,
  explainUnproven,
} from './explain.ts';
import type { Explanation } from './explain.ts';
import { RecordError } from './problem.ts';
import type { RecordProblem } from './problem.ts';
import { broken } from './record.ts';
import type { ReadRecord } from './record.ts';
import { answerWarnings, convergentModel, initialWarnings, isAnswered } from './reservations.ts';
import type { RecordWarning } from './warnings.ts';

/** Read committed, read atomic, causal: each asks for all that the one before it does. */
export const LEVELS = ['rc', 'ra', 'cc'] as const;
export type Level = (typeof LEVELS)[number];

export type JudgedRecord = { readonly id: string; readonly line: number } & (
  | {
      readonly kind: 'history';
      /** Why a verdict is unknown; null where it is not. */
      readonly why: Judged['why'] | 'merges' | 'unanswered' | 'ambiguous' | 'unsettled' | 'behind';
      /** What it was taken to begin with; `assumed`: that, where the file does not say it. */
      readonly init: unknown;
      readonly assumed: { readonly value: unknown } | null;
      readonly judgement: Omit<Judgement, 'model'> & {
        /** `causal`: not whether it is linearizable, but whether cause came before effect. */
        readonly model: Judgement['model'] | 'causal';
      };
      /** Of transactions: what is wrong, by name, and what it leaves. */
      readonly isolation: Pick<
        IsolationJudgement,
        'verdict' | 'anomalies' | 'holds' | 'isUnproven'
      > | null;
      /** What a business asks and did not get, whatever the model: of each rule the first breach. */
      readonly breaches: readonly FirstBreach[];
      /** Of a violation whose proof is known. */
      readonly explanation: Explanation | null;
      /** The line that made it contradict itself, where each event has its own; else null. */
      readonly badLine: number | null;
      /** Of a set or counter that was not found linearizable: the weaker model that it keeps. */
      readonly converges: RecordedModel | null;
      readonly warnings: readonly RecordWarning[];
    }
  | {
      readonly kind: 'transactions';
      readonly verdicts: Readonly<Record<Level, Verdict>>;
      /** Of the weakest level that is violated. */
      readonly explanation: Explanation | null;
    }
  | { readonly kind: 'broken'; readonly problem: RecordProblem }
);

export type FirstBreach = NonNullable<NonNullable<DomainJudged[keyof DomainJudged]>['first']>;

export interface RecordOptions extends JudgeOptions {
  /** Ask whether cause came before effect, not whether it is linearizable. */
  readonly causal?: boolean;
}

export function judgeRecord(record: ReadRecord, options: RecordOptions = {}): JudgedRecord {
  if (record.kind === 'broken') return record;
  if (record.kind === 'transactions') return judgeSessions(record);
  if (record.history.model === 'merging') return unjudged(record);
  const judged = options.causal ? judgeCausal(record, options) : judgeHistory(record, options);
  if (judged.kind !== 'history' || judged.judgement.verdict !== 'ok') return judged;
  // Any order explains no answers, and the reader may have missed them: that is no yes.
  const isUnanswered = !isAnswered(record.history) && !record.isDeclared;
  const { ifAnswered } = record;
  const isAmbiguous = ifAnswered && verdictOf(judgeRecord(ifAnswered, options)) !== 'ok';
  if (!isUnanswered && !isAmbiguous) return judged;
  return {
    ...judged,
    why: isUnanswered ? 'unanswered' : 'ambiguous',
    judgement: { ...judged.judgement, verdict: 'unknown' },
    isolation: judged.isolation && { verdict: 'unknown', anomalies: [] },
    warnings: record.warnings,
  };
}

/** Breaches that no order explains; then the search only has to say since when. */
const DECISIVE: ReadonlySet<string> = new Set(['total', 'missing', 'counter']);
const STEPS_TO_DATE = 200_000;

function judgeHistory(record: Whole, options: JudgeOptions): JudgedRecord {
  const { id, line, lines, beginnings } = record;
  const breachesOf = (history: RecordedHistory): readonly FirstBreach[] =>
    Object.values(judgeRecordedDomain(history)).flatMap(({ first }) => first ?? []);
  const likely = breachesOf(record.history);
  const isBreached = likely.some(({ kind }) => DECISIVE.has(kind));
  const budget = isBreached ? { maxSteps: STEPS_TO_DATE, ...options } : options;
  const history = mostCharitable(record, budget);
  const found = judged(history, budget);
  const judgement: AnyJudgement = isBreached ? { ...found, verdict: 'violated' } : found;
  const { verdict, firstBad } = judgement;
  const { model, init } = history;
  const undecided = 'why' in judgement ? judgement.why : undefined;
  const isEmpty = EMPTY_AT_FIRST.has(model) || (model === 'bank' && init === null);
  return {
    kind: 'history',
    id,
    line,
    why: verdict === 'unknown' ? (undecided ?? 'budget') : null,
    init,
    assumed: beginnings.length > 0 && !isEmpty ? { value: init } : null,
    judgement,
    isolation: 'anomalies' in judgement ? isolationOf(judgement) : null,
    breaches: history === record.history ? likely : breachesOf(history),
    explanation: verdict === 'violated' ? explanationOf(history, judgement) : null,
    badLine: lineOf(lines, firstBad),
    converges: verdict === 'ok' ? null : convergentModel(history),
    warnings: [
      ...record.warnings,
      ...initialWarnings(beginnings, init, verdict),
      ...answerWarnings(history, judgement, options),
    ],
  };
}

type AnyJudgement = Judgement | IsolationJudgement | ConvergenceJudgement;

function explanationOf(history: RecordedHistory, judgement: AnyJudgement): Explanation | null {
  const operations = operationsOf(history.events);
  const { witness, firstBad } = judgement;
  if ('divergence' in judgement) return explainDivergence(judgement.divergence!, operations);
  if (!witness) return firstBad === null ? null : explainUnproven(firstBad, operations);
  const proof = explainHistory(witness, operations);
  const flaw = 'anomalies' in judgement ? flawOfAnomaly(judgement.anomalies[0]?.name) : null;
  const members = proof.operations.map((one) => (history.isUntimed ? { ...one, at: null } : one));
  return { ...proof, operations: members, flaw: flaw ?? proof.flaw };
}

/** No order of all operations is promised, and none is looked for. */
function unjudged({ id, line, history, warnings }: Whole): JudgedRecord {
  const { model, init, events } = history;
  const judgement = {
    model,
    verdict: 'unknown',
    operations: operationsOf(events).length,
    firstBad: null,
    witness: null,
    steps: 0,
  } as const;
  return {
    kind: 'history',
    id,
    line,
    why: 'merges',
    init,
    assumed: null,
    judgement,
    isolation: null,
    breaches: [],
    explanation: null,
    badLine: null,
    converges: null,
    warnings,
  };
}

const isolationOf = ({ verdict, anomalies, holds, isUnproven }: IsolationJudgement) => ({
  verdict,
  anomalies,
  ...(holds !== undefined && { holds }),
  ...(isUnproven && { isUnproven }),
});

type Whole = ReadRecord & { readonly kind: 'history' };

/** Where the file does not say how the history began, only what no beginning explains is violated. */
function mostCharitable({ history, beginnings }: Whole, options: JudgeOptions): RecordedHistory {
  const doubtful = beginnings.filter(({ values }) => values.length > 1);
  const [first] = doubtful;
  if (!first) return history;
  if (beginnings.length === 1 && first.key === null) {
    return { ...history, init: bestOf(history, first.values, options) };
  }
  const events = byKey(history.events);
  const best = doubtful.map(({ key, values }) => {
    return [
      String(key),
      bestOf({ ...history, events: events.get(key)! }, values, options),
    ] as const;
  });
  return { ...history, init: { ...(history.init as object), ...Object.fromEntries(best) } };
}

/** The beginning that explains the most; the likeliest of several. */
function bestOf(history: RecordedHistory, values: readonly unknown[], options: JudgeOptions) {
  let best = values[0];
  let latest = -1;
  for (const init of values) {
    const found = judged({ ...history, init }, { ...options, explained: false });
    // One that is not decided explains more than one that is violated.
    const until = found.verdict === 'violated' ? (found.firstBad ?? 0) : history.events.length;
    if (until > latest || found.verdict === 'ok') best = init;
    latest = Math.max(latest, until);
    if (found.verdict === 'ok') break;
  }
  return best;
}

function judged(history: RecordedHistory, options: JudgeOptions): AnyJudgement {
  if (isEventual(history.model)) return judgeConvergence(history);
  if (isTransactional(history.model)) return judgeIsolation(history, options);
  return judgeLinearizable(history, options);
}

/** Their models say how they begin. */
const EMPTY_AT_FIRST: ReadonlySet<RecordedModel> = new Set(['rw-register', 'list-append', 'mutex']);

function judgeSessions({
  id,
  line,
  sessions,
}: ReadRecord & { kind: 'transactions' }): JudgedRecord {
  const transactions = transactionsOf(sessions);
  const judged: Readonly<Record<Level, Judged>> = judgeTransactions(transactions);
  const first = LEVELS.find((level) => judged[level].proof !== null);
  return {
    kind: 'transactions',
    id,
    line,
    verdicts: { rc: judged.rc.verdict, ra: judged.ra.verdict, cc: judged.cc.verdict },
    explanation: first ? explainTransactions(judged[first].proof!, transactions) : null,
  };
}

const IMPLIED: Judged = { verdict: 'ok', why: null, proof: null };

/** A history of registers by its sessions alone. */
function judgeCausal(record: Whole, options: JudgeOptions): JudgedRecord {
  const { id, line, lines, warnings } = record;
  const history = mostCharitable(record, options);
  const { events } = history;
  const judge = (until: number): Judged | null =>
    judgeRecorded({ ...history, events: events.slice(0, until) }, 'causal-convergence');
  const found = judge(events.length);
  if (found === null) {
    return broken(new RecordError('not-causal', line, { model: history.model }), id);
  }
  // Linearizability implies it, and is checked key by key where the whole is too large.
  const isLinearizable =
    found.why === 'budget' && judgeLinearizable(history, { explained: false }).verdict === 'ok';
  const { verdict, why, proof } = isLinearizable ? IMPLIED : found;
  const operations = operationsOf(events);
  const holds = (until: number): boolean => judge(until)?.verdict !== 'violated';
  const bad = verdict === 'violated' ? firstBad(events.length, holds) : null;
  return {
    kind: 'history',
    id,
    line,
    why,
    init: history.init,
    assumed: null,
    isolation: null,
    breaches: [],
    judgement: {
      model: 'causal',
      verdict,
      operations: operations.length,
      firstBad: bad,
      witness: null,
      steps: 0,
    },
    explanation: proof && explainCausal(proof, operations),
    badLine: lineOf(lines, bad),
    converges: null,
    warnings: [...warnings, ...initialWarnings(record.beginnings, history.init, verdict)],
  };
}

const lineOf = (lines: readonly number[] | null, event: number | null): number | null =>
  lines === null || event === null ? null : lines[event]!;

/** The position of the event that ends the shortest beginning which does not hold. */
function firstBad(events: number, holds: (until: number) => boolean): number {
  let [good, bad] = [0, events];
  while (bad - good > 1) {
    const middle = (good + bad) >> 1;
    if (holds(middle)) good = middle;
    else bad = middle;
  }
  return bad - 1;
}

/** One word for all of it: of transactions, what the worst of their levels says. */
export function verdictOf(judged: JudgedRecord): Verdict | 'broken' {
  if (judged.kind === 'broken') return 'broken';
  if (judged.kind === 'history') return judged.judgement.verdict;
  return worst(Object.values(judged.verdicts));
}

/** A violation anywhere, else anything unknown. */
function worst(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes('violated')) return 'violated';
  return verdicts.includes('unknown') ? 'unknown' : 'ok';
}
