/**
 * The offline linearizability checker, which takes a complete history. It runs incrementally, so
 * that callers can report progress or stop it.
 *
 * The history is split into independent objects, such as keys. The search works on each object in
 * turn, and the turns get longer in each round. One hard object therefore cannot use up the whole
 * step budget.
 *
 * If an object is not linearizable, a binary search finds its first violating event. The remaining
 * objects are then checked only up to that event. Finally, the earliest violation is shrunk to a
 * minimal counterexample.
 */
import type { RecordedHistory } from '../../history/recorded.ts';
import type { Judgement, ViolationWitness } from '../judgement.ts';
import type { Verdict } from '../verdict.ts';
import { findWitness } from './explain.ts';
import {
  initialStateOf,
  operationsUntil,
  splitByObject,
  createLinearizabilitySearch,
} from './objects.ts';
import type { ObjectHistory } from './objects.ts';
import type { IncrementalSearch } from './incremental-search.ts';

export interface JudgeOptions {
  /** The number of search steps after which the checker gives up with the verdict "unknown". */
  readonly maxSteps?: number;
  /** Whether to compute a minimal counterexample for a violation. Defaults to true. */
  readonly explained?: boolean;
  /**
   * A callback that is called periodically with the fraction of the history checked so far, from 0
   * to 1.
   */
  readonly progress?: (share: number) => void;
}

const MAX_STEPS = 4_000_000;
/**
 * The step budget for minimising a counterexample. Only counterexamples with hundreds of operations
 * exceed it.
 */
const MAX_EXPLAIN_STEPS = 100_000;
/**
 * The search takes turns among a history's independent objects, such as keys. Each object gets this
 * many steps in the first round, and the number is multiplied by `TURN_GROWTH` for each later
 * round.
 */
const FIRST_TURN_STEPS = 2000;
const TURN_GROWTH = 4;
const STEPS_PER_PROGRESS_REPORT = 20_000;

interface PendingObject {
  readonly object: ObjectHistory;
  search: IncrementalSearch | null;
}

export class LinearizabilityJudge {
  /** The fraction of the operations that are linearized so far. It never decreases. */
  share = 0;
  private readonly history: RecordedHistory;
  private readonly options: JudgeOptions;
  private readonly objects: readonly ObjectHistory[];
  private readonly operationCount: number;
  private readonly end: number;
  private readonly searchGenerator: Generator<void, void>;
  private steps = 0;
  private stepAllowance = 0;
  private explainedOperations = 0;
  private currentObject: PendingObject | null = null;
  private verdict: Verdict = 'unknown';
  private firstViolationIndex: number | null = null;
  private witness: ViolationWitness | null = null;

  constructor(history: RecordedHistory, options: JudgeOptions = {}) {
    this.history = history;
    this.options = options;
    this.objects = splitByObject(history);
    this.operationCount = this.objects.reduce((sum, { length }) => sum + length, 0);
    this.end = history.events.length - 1;
    this.searchGenerator = this.judge();
  }

  /** Continues the search for about `steps` more steps. Returns true once `judgement` is final. */
  run(steps: number): boolean {
    const most = this.options.maxSteps ?? MAX_STEPS;
    this.stepAllowance = Math.min(this.steps + steps, most);
    const isDone = this.searchGenerator.next().done === true;
    this.share = Math.max(this.share, this.explainedShare());
    return isDone || this.steps >= most;
  }

  get judgement(): Judgement {
    const { history, verdict, operationCount, firstViolationIndex, witness, steps } = this;
    return {
      model: history.model,
      verdict,
      operations: operationCount,
      firstBad: firstViolationIndex,
      witness,
      steps,
    };
  }

  private explainedShare(): number {
    if (this.operationCount === 0) return 1;
    const { currentObject: pending } = this;
    const part = pending
      ? (pending.search!.furthestEventIndex / this.end) * pending.object.length
      : 0;
    return (this.explainedOperations + part) / this.operationCount;
  }

  private *judge(): Generator<void, void> {
    let until = this.end;
    let culprit: ObjectHistory | null = null;
    let bad: number | null = null;
    let pendingObjects = this.objects.map((object): PendingObject => ({ object, search: null }));
    for (let turn = FIRST_TURN_STEPS; pendingObjects.length > 0; turn *= TURN_GROWTH) {
      const left: PendingObject[] = [];
      for (const [at, pending] of pendingObjects.entries()) {
        const { object } = pending;
        pending.search ??= this.searchUntil(object, until);
        this.currentObject = pending;
        const explained = yield* this.runSearch(pending.search, turn);
        this.currentObject = null;
        if (explained === true) this.explainedOperations += object.length;
        if (explained === null) left.push(pending);
        if (explained !== false) continue;
        this.verdict = 'violated';
        culprit = object;
        bad = yield* this.findFirstViolation(object, pending.search, until);
        // This object's first violation shows at event `bad`. Only the earliest violation is
        // reported, so restart the searches of the remaining objects on the events before `bad`.
        until = bad - 1;
        left.push(...pendingObjects.slice(at + 1));
        for (const other of left) other.search = null;
        break;
      }
      pendingObjects = left;
    }
    this.firstViolationIndex = bad;
    if (culprit === null) this.verdict = 'ok';
    else if (this.options.explained !== false) yield* this.explain(culprit);
  }

  /**
   * Finds by binary search the first event that makes the history of `object` non-linearizable.
   * `failed` is the search that found no linearization for `object`. It supplies the lower bound
   * and the first guess for the binary search.
   */
  private *findFirstViolation(
    object: ObjectHistory,
    failed: IncrementalSearch,
    until: number,
  ): Generator<void, number> {
    let first = failed.furthestEventIndex;
    let last = until;
    let guess = failed.failureUpperBound;
    while (first < last) {
      const at: number = guess >= first && guess < last ? guess : (first + last) >> 1;
      const search = this.searchUntil(object, at);
      if (yield* this.runSearch(search, Infinity)) {
        first = at + 1;
        guess = last;
      } else {
        last = at;
        first = Math.max(first, search.furthestEventIndex);
        guess = search.failureUpperBound;
      }
    }
    return last;
  }

  private *explain(object: ObjectHistory): Generator<void, void> {
    const { model } = this.history;
    const init = initialStateOf(this.history, object);
    const explaining = findWitness(model, init, operationsUntil(object, this.firstViolationIndex!));
    let query = explaining.next();
    const enough = this.steps + MAX_EXPLAIN_STEPS;
    while (!query.done) {
      if (this.steps > enough) return;
      const search = createLinearizabilitySearch(model, init, query.value);
      query = explaining.next((yield* this.runSearch(search, Infinity)) === true);
    }
    this.witness = query.value;
  }

  /**
   * Runs `search` for up to `turn` steps. Pauses (yields) whenever the step budget, `this.stepAllowance`, is used up.
   */
  private *runSearch(search: IncrementalSearch, turn: number): Generator<void, boolean | null> {
    const until = search.steps + turn;
    for (;;) {
      const before = search.steps;
      const explained = search.run(Math.min(until - before, this.stepAllowance - this.steps));
      this.steps += search.steps - before;
      if (explained !== null || search.steps >= until) return explained;
      yield;
    }
  }

  private searchUntil(object: ObjectHistory, until: number): IncrementalSearch {
    return createLinearizabilitySearch(
      this.history.model,
      initialStateOf(this.history, object),
      operationsUntil(object, until),
    );
  }
}

export function judgeLinearizable(history: RecordedHistory, options: JudgeOptions = {}): Judgement {
  const judge = new LinearizabilityJudge(history, options);
  while (!judge.run(STEPS_PER_PROGRESS_REPORT)) options.progress?.(judge.share);
  return judge.judgement;
}
