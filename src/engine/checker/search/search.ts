/**
 * The general linearizability search of Wing & Gong (1993), with Lowe's memoization (2017).
 *
 * The search is depth-first, and places one operation at a time at the end of the linearization. A
 * linked list holds the invocations and completions of the unplaced operations, in real-time order.
 * An operation may be placed next if it was invoked before the first completion in the list, and
 * its result is possible in the current state. The history is linearizable if the list becomes
 * empty. If no operation can be placed, the search backtracks.
 *
 * These optimisations keep the search small:
 * - Operations with an unknown outcome are optional. They are tried last, and only if they change
 *   the state.
 * - Read-only operations are placed as soon as their result matches the state.
 * - Among identical operations, the operation that completed first is placed first.
 * - A branch is pruned if an operation needs a state that no unplaced operation can produce in
 *   time.
 * - Visited configurations (search positions) are remembered. Three things identify a
 *   configuration: the earliest unplaced completion, the operations that are open at that
 *   completion, and the state. A configuration is pruned if the search has already reached it with
 *   fewer optional operations.
 */
import { VisitedConfigurations } from './configurations.ts';
import { IMPOSSIBLE_STATE } from './machine.ts';
import type { SearchMachine, SearchTask } from './machine.ts';
import type { IncrementalSearch } from './incremental-search.ts';

/** The sentinel node of the circular linked list of invocations and completions. */
const HEAD = 0;
/** The number of history events to scan ahead for the next read-only operation. */
const LOOKAHEAD_EVENTS = 100;
/** This many comparisons with already visited (memoized) states count as one step of the search budget. */
const COMPARISONS_PER_STEP = 30;

/**
 * A group of identical operations whose outcome is unknown, so that each may or may not have taken effect. They are
 * interchangeable, so the search linearizes them only in invocation order.
 */
interface OptionalGroup {
  readonly actionId: number;
  readonly invokeIndexes: number[];
  readonly expiryIndex: number;
}

/** A backtracking point: the number of operations linearized, the state, and the branches left to try. */
interface SearchFrame {
  readonly linearizedCount: number;
  readonly stateId: number;
  readonly candidates: number[];
}

export class LinearizationSearch implements IncrementalSearch {
  furthestEventIndex = -1;
  failureUpperBound = -1;
  private readonly machine: SearchMachine;
  /** Operations that every linearization must include, in invocation order. */
  private readonly requiredOperations: readonly SearchTask[];
  private readonly optionalGroups: readonly OptionalGroup[];
  /**
   * For each entry of `optionalGroups` (identical operations with an unknown outcome), how many of
   * its operations have been linearized.
   */
  private readonly usedPerOptionalGroup: number[];
  /**
   * `next` and `previous` link the events in a circular list. `taskAt` holds i for the invocation of operation i, and
   * ~i for its completion.
   */
  private readonly next: Int32Array;
  private readonly previous: Int32Array;
  private readonly taskAt: Int32Array;
  private readonly invokeEntryOf: Int32Array;
  private readonly completeEntryOf: Int32Array;
  private readonly visited = new VisitedConfigurations();
  /**
   * The operations linearized so far, in order. A negative entry ~i stands for an operation with an
   * unknown outcome, which can be any member of `optionalGroups[i]`.
   */
  private readonly linearized: number[] = [];
  private readonly frames: SearchFrame[] = [];
  private state: number;
  /**
   * The memoization key of the current search position: [task, state, ...open]. Among the
   * operations that are not yet linearized, `task` is the first to complete. `open` lists the
   * others that were invoked before `task` completed.
   */
  private readonly configurationKey: number[] = [];
  /**
   * An operation is "optional" if its outcome is unknown. If the last linearized operation is
   * optional, this field is the state before it; otherwise it is `IMPOSSIBLE_STATE`.
   * `wasOptionalNeedless` uses it to prune branches in which the optional operation makes no
   * difference.
   */
  private stateBeforeOptional = IMPOSSIBLE_STATE;
  private isNewConfiguration = true;
  private exploredCount = 0;

  /** `tasks` must be in invocation order. */
  constructor(machine: SearchMachine, tasks: readonly SearchTask[]) {
    this.machine = machine;
    this.state = machine.initialState;
    this.requiredOperations = tasks.filter(({ completeIndex }) => completeIndex !== Infinity);
    this.optionalGroups = optionalGroupsOf(
      tasks.filter(({ completeIndex }) => completeIndex === Infinity),
    );
    this.usedPerOptionalGroup = this.optionalGroups.map(() => 0);
    const size = 2 * this.requiredOperations.length + 1;
    // The tables share one buffer, because allocating five takes a large part of a short search.
    const tables = new Int32Array(5 * size);
    const table = (index: number) => tables.subarray(index * size, (index + 1) * size);
    this.next = table(0);
    this.previous = table(1);
    this.taskAt = table(2);
    this.invokeEntryOf = table(3);
    this.completeEntryOf = table(4);
    this.link();
  }

  get steps(): number {
    const { exploredCount, visited, machine } = this;
    return (
      exploredCount +
      Math.floor(visited.comparisonCount / COMPARISONS_PER_STEP) +
      machine.memoryCost
    );
  }

  run(steps: number): boolean | null {
    const until = this.steps + steps;
    for (;;) {
      if (this.isNewConfiguration) {
        if (this.steps >= until) return null;
        this.exploredCount++;
        this.linearizeReadyReads();
        if (this.next[HEAD] === HEAD) return true;
        this.isNewConfiguration = false;
        const candidates = this.visited.add(this.configurationKey, this.usedPerOptionalGroup)
          ? this.candidates()
          : [];
        this.frames.push({
          linearizedCount: this.linearized.length,
          stateId: this.state,
          candidates,
        });
      }
      const frame = this.frames.at(-1);
      if (!frame) return false;
      while (this.linearized.length > frame.linearizedCount) this.backtrack();
      const branch = frame.candidates.pop();
      if (branch === undefined) {
        this.frames.pop();
        continue;
      }
      const { actionId } =
        branch < 0 ? this.optionalGroups[~branch]! : this.requiredOperations[branch]!;
      this.state = this.machine.step(frame.stateId, actionId);
      this.stateBeforeOptional = branch < 0 ? frame.stateId : IMPOSSIBLE_STATE;
      this.linearize(branch);
      this.isNewConfiguration = true;
    }
  }

  /**
   * Linearizes every read whose result matches the current state. Then records the search position
   * in `configurationKey`.
   */
  private linearizeReadyReads(): void {
    const { configurationKey, next, taskAt, requiredOperations, machine, state } = this;
    configurationKey.length = 2;
    let entry = next[HEAD]!;
    while (entry !== HEAD && taskAt[entry]! >= 0) {
      const task = taskAt[entry]!;
      const { actionId } = requiredOperations[task]!;
      if (machine.isReadOnly(actionId) && machine.step(state, actionId) !== IMPOSSIBLE_STATE) {
        const before = this.previous[entry]!;
        this.linearize(task);
        this.stateBeforeOptional = IMPOSSIBLE_STATE;
        entry = next[before]!;
      } else {
        configurationKey.push(task);
        entry = next[entry]!;
      }
    }
    if (entry === HEAD) return;
    configurationKey[0] = ~taskAt[entry]!;
    configurationKey[1] = state;
    this.furthestEventIndex = Math.max(
      this.furthestEventIndex,
      requiredOperations[configurationKey[0]]!.completeIndex,
    );
    this.failureUpperBound = Math.max(this.failureUpperBound, this.furthestEventIndex);
  }

  /**
   * Returns the operations that may be linearized next, sorted so that the last item is tried
   * first. Operations that completed earlier are preferred, and operations with an unknown outcome
   * are tried last.
   */
  private candidates(): number[] {
    const { configurationKey, requiredOperations, machine, state } = this;
    const branches: number[] = [];
    for (let i = 2; i < configurationKey.length; i++) {
      const task = configurationKey[i]!;
      const { actionId, completeIndex } = requiredOperations[task]!;
      if (machine.step(state, actionId) === IMPOSSIBLE_STATE) {
        if (this.isUnsatisfiable(task)) return [];
        continue;
      }
      if (this.wasOptionalNeedless(actionId)) continue;
      const twin = branches.findIndex((other) => requiredOperations[other]!.actionId === actionId);
      if (twin === -1) branches.push(task);
      else if (completeIndex < requiredOperations[branches[twin]!]!.completeIndex)
        branches[twin] = task;
    }
    const upcomingRead = this.nextRead(configurationKey[0]!);
    if (upcomingRead !== null && this.isUnsatisfiable(upcomingRead)) return [];
    branches.sort(
      (a, b) => requiredOperations[b]!.completeIndex - requiredOperations[a]!.completeIndex,
    );
    return [
      ...this.optionalCandidates(branches, requiredOperations[configurationKey[0]!]!.completeIndex),
      ...branches,
    ];
  }

  /**
   * Picks the optional operations (those with an unknown outcome) that are worth trying next. Each
   * must have been invoked before event index `before`, change the state, and differ from the
   * candidates already in `branches`.
   */
  private optionalCandidates(branches: readonly number[], before: number): number[] {
    const { machine, state, requiredOperations } = this;
    const candidates: number[] = [];
    this.optionalGroups.forEach(({ actionId, invokeIndexes, expiryIndex }, i) => {
      const call = invokeIndexes[this.usedPerOptionalGroup[i]!];
      if (call === undefined || call > before || expiryIndex < before) return;
      const after = machine.step(state, actionId);
      if (after === IMPOSSIBLE_STATE || after === state || this.wasOptionalNeedless(actionId))
        return;
      if (!branches.some((task) => requiredOperations[task]!.actionId === actionId))
        candidates.push(~i);
    });
    return candidates;
  }

  /**
   * Returns true if the last linearized operation has an unknown outcome, and `action` leads to the
   * same state with or without that operation.
   */
  private wasOptionalNeedless(action: number): boolean {
    if (this.stateBeforeOptional === IMPOSSIBLE_STATE) return false;
    return (
      this.machine.step(this.stateBeforeOptional, action) === this.machine.step(this.state, action)
    );
  }

  /**
   * Returns the first read-only operation that is invoked within `LOOKAHEAD_EVENTS` events after
   * `task` completes, or null.
   */
  private nextRead(task: number): number | null {
    let entry = this.completeEntryOf[task]!;
    for (let seen = 0; seen < LOOKAHEAD_EVENTS && entry !== HEAD; seen++) {
      const other = this.taskAt[entry]!;
      if (other >= 0 && this.machine.isReadOnly(this.requiredOperations[other]!.actionId))
        return other;
      entry = this.next[entry]!;
    }
    return null;
  }

  /**
   * Returns true if the search is at a dead end: `task` needs a different state, and no remaining
   * operation can produce that state before `task` completes.
   */
  private isUnsatisfiable(task: number): boolean {
    const { machine, state } = this;
    const { actionId, completeIndex } = this.requiredOperations[task]!;
    if (machine.step(state, actionId) !== IMPOSSIBLE_STATE) return false;
    if (machine.requiredValues(state, actionId).every((want) => this.canBeWritten(want, task)))
      return false;
    this.failureUpperBound = Math.max(this.failureUpperBound, completeIndex);
    return true;
  }

  private canBeWritten(want: number, task: number): boolean {
    const { machine, requiredOperations, next, taskAt } = this;
    const last = this.completeEntryOf[task]!;
    for (let entry = next[HEAD]!; entry !== last; entry = next[entry]!) {
      const other = taskAt[entry]!;
      if (
        other >= 0 &&
        other !== task &&
        machine.writesValue(requiredOperations[other]!.actionId, want)
      )
        return true;
    }
    const { completeIndex } = requiredOperations[task]!;
    return this.optionalGroups.some(
      ({ actionId, invokeIndexes }, i) =>
        invokeIndexes[this.usedPerOptionalGroup[i]!]! < completeIndex &&
        machine.writesValue(actionId, want),
    );
  }

  private linearize(task: number): void {
    this.linearized.push(task);
    if (task < 0) {
      this.usedPerOptionalGroup[~task]!++;
      return;
    }
    this.unlink(this.invokeEntryOf[task]!);
    this.unlink(this.completeEntryOf[task]!);
  }

  private backtrack(): void {
    const task = this.linearized.pop()!;
    if (task < 0) {
      this.usedPerOptionalGroup[~task]!--;
      return;
    }
    this.relink(this.completeEntryOf[task]!);
    this.relink(this.invokeEntryOf[task]!);
  }

  private unlink(entry: number): void {
    const { next, previous } = this;
    next[previous[entry]!] = next[entry]!;
    previous[next[entry]!] = previous[entry]!;
  }

  private relink(entry: number): void {
    const { next, previous } = this;
    next[previous[entry]!] = entry;
    previous[next[entry]!] = entry;
  }

  private link(): void {
    const { requiredOperations } = this;
    const ends = requiredOperations
      .map((_, task) => task)
      .sort((a, b) => requiredOperations[a]!.completeIndex - requiredOperations[b]!.completeIndex);
    let call = 0;
    let end = 0;
    for (let entry = 1; entry < this.next.length; entry++) {
      const calls =
        call < requiredOperations.length &&
        requiredOperations[call]!.invokeIndex < requiredOperations[ends[end]!]!.completeIndex;
      const task = calls ? call++ : ends[end++]!;
      (calls ? this.invokeEntryOf : this.completeEntryOf)[task] = entry;
      this.taskAt[entry] = calls ? task : ~task;
      this.previous[entry] = entry - 1;
      this.next[entry - 1] = entry;
    }
  }
}

function optionalGroupsOf(tasks: readonly SearchTask[]): OptionalGroup[] {
  const byAction = new Map<number, OptionalGroup>();
  for (const { actionId, invokeIndex, expiryIndex = Infinity } of tasks) {
    const group = byAction.get(actionId);
    if (group) group.invokeIndexes.push(invokeIndex);
    else byAction.set(actionId, { actionId, invokeIndexes: [invokeIndex], expiryIndex });
  }
  return [...byAction.values()];
}
