/**
 * Wing & Gong's linearizability search (1993) with Lowe's memoization (2017). Optimisations:
 * - Operations of unknown outcome are optional. They are tried last and only if they change the state; a
 * configuration that differs from a known one only by using more of them is pruned.
 * - Read-only operations are placed as soon as their result matches the state.
 * - Of identical operations, the one that completed first is placed first.
 * - A branch is pruned if an operation needs a state that no unplaced operation can produce in time.
 * - A configuration is just the earliest unplaced completion, the operations open there, and the state.
 */
import { Configurations } from './configurations.ts';
import { IMPOSSIBLE } from './machine.ts';
import type { Machine, SearchTask } from './machine.ts';
import type { IncrementalSearch } from './incremental-search.ts';

/** The sentinel node of the circular linked list of invocations and completions. */
const HEAD = 0;
/** How many history events to scan ahead for the next read-only operation. */
const AHEAD = 100;
/** This many comparisons with already visited (memoized) states count as one step of the search budget. */
const COMPARISONS_A_STEP = 30;

/**
 * A group of identical operations whose outcome is unknown, so that each may or may not have taken effect. They are
 * interchangeable, so the search linearizes them only in invocation order.
 */
interface OptionalGroup {
  readonly action: number;
  readonly calls: number[];
  readonly expires: number;
}

/** A backtracking point: the number of operations linearized, the state, and the branches left to try. */
interface Frame {
  readonly placed: number;
  readonly state: number;
  readonly branches: number[];
}

export class LinearizationSearch implements IncrementalSearch {
  reached = -1;
  limit = -1;
  private readonly machine: Machine;
  /** Operations that every linearization must include, in invocation order. */
  private readonly required: readonly SearchTask[];
  private readonly optional: readonly OptionalGroup[];
  /** For each group of identical unknown-outcome operations, how many have been linearized. */
  private readonly spent: number[];
  /**
   * `next` and `previous` link the events in a circular list. `taskAt` holds i for the invocation of operation i, and
   * ~i for its completion.
   */
  private readonly next: Int32Array;
  private readonly previous: Int32Array;
  private readonly taskAt: Int32Array;
  private readonly callOf: Int32Array;
  private readonly endOf: Int32Array;
  private readonly known = new Configurations();
  /**
   * The operations linearized so far, in order. Identical operations of unknown outcome are grouped, and the entry ~i
   * (negative) stands for any member of group i.
   */
  private readonly placed: number[] = [];
  private readonly frames: Frame[] = [];
  private state: number;
  /**
   * The memoization key of the current search position: [task, state, ...open]. `task` is the earliest-completing
   * operation not yet linearized, and `open` lists the unlinearized operations invoked before it completes.
   */
  private readonly here: number[] = [];
  /**
   * If the last linearized operation has an unknown outcome, this is the state before it; otherwise `IMPOSSIBLE`. It
   * lets the search prune orders in which that operation makes no difference.
   */
  private without = IMPOSSIBLE;
  private arrived = true;
  private explored = 0;

  /** `tasks` must be in invocation order. */
  constructor(machine: Machine, tasks: readonly SearchTask[]) {
    this.machine = machine;
    this.state = machine.initial;
    this.required = tasks.filter(({ end }) => end !== Infinity);
    this.optional = optionalGroupsOf(tasks.filter(({ end }) => end === Infinity));
    this.spent = this.optional.map(() => 0);
    const size = 2 * this.required.length + 1;
    this.next = new Int32Array(size);
    this.previous = new Int32Array(size);
    this.taskAt = new Int32Array(size);
    this.callOf = new Int32Array(this.required.length);
    this.endOf = new Int32Array(this.required.length);
    this.link();
  }

  get steps(): number {
    const { explored, known, machine } = this;
    return explored + Math.floor(known.compared / COMPARISONS_A_STEP) + machine.effort;
  }

  run(steps: number): boolean | null {
    const until = this.steps + steps;
    for (;;) {
      if (this.arrived) {
        if (this.steps >= until) return null;
        this.explored++;
        this.settle();
        if (this.next[HEAD] === HEAD) return true;
        this.arrived = false;
        const branches = this.known.add(this.here, this.spent) ? this.branches() : [];
        this.frames.push({ placed: this.placed.length, state: this.state, branches });
      }
      const frame = this.frames.at(-1);
      if (!frame) return false;
      while (this.placed.length > frame.placed) this.backtrack();
      const branch = frame.branches.pop();
      if (branch === undefined) {
        this.frames.pop();
        continue;
      }
      const { action } = branch < 0 ? this.optional[~branch]! : this.required[branch]!;
      this.state = this.machine.step(frame.state, action);
      this.without = branch < 0 ? frame.state : IMPOSSIBLE;
      this.place(branch);
      this.arrived = true;
    }
  }

  /** Linearizes every read that the current state satisfies, then records the search position in `here`. */
  private settle(): void {
    const { here, next, taskAt, required, machine, state } = this;
    here.length = 2;
    let entry = next[HEAD]!;
    while (entry !== HEAD && taskAt[entry]! >= 0) {
      const task = taskAt[entry]!;
      const { action } = required[task]!;
      if (machine.looks(action) && machine.step(state, action) !== IMPOSSIBLE) {
        const before = this.previous[entry]!;
        this.place(task);
        this.without = IMPOSSIBLE;
        entry = next[before]!;
      } else {
        here.push(task);
        entry = next[entry]!;
      }
    }
    if (entry === HEAD) return;
    here[0] = ~taskAt[entry]!;
    here[1] = state;
    this.reached = Math.max(this.reached, required[here[0]]!.end);
    this.limit = Math.max(this.limit, this.reached);
  }

  /**
   * Candidates for the next linearized operation, sorted so that the last one is tried first. Operations that completed
   * earlier are preferred, and those with unknown outcome are tried last.
   */
  private branches(): number[] {
    const { here, required, machine, state } = this;
    const branches: number[] = [];
    for (let i = 2; i < here.length; i++) {
      const task = here[i]!;
      const { action, end } = required[task]!;
      if (machine.step(state, action) === IMPOSSIBLE) {
        if (this.isUnsatisfiable(task)) return [];
        continue;
      }
      if (this.neededNothing(action)) continue;
      const twin = branches.findIndex((other) => required[other]!.action === action);
      if (twin === -1) branches.push(task);
      else if (end < required[branches[twin]!]!.end) branches[twin] = task;
    }
    const upcomingRead = this.nextRead(here[0]!);
    if (upcomingRead !== null && this.isUnsatisfiable(upcomingRead)) return [];
    branches.sort((a, b) => required[b]!.end - required[a]!.end);
    return [...this.optionalBranches(branches, required[here[0]!]!.end), ...branches];
  }

  /**
   * Picks the operations of unknown outcome that are worth trying next. Each must be invoked before event `before`,
   * change the state, and differ from every operation already in `branches`.
   */
  private optionalBranches(branches: readonly number[], before: number): number[] {
    const { machine, state, required } = this;
    const candidates: number[] = [];
    this.optional.forEach(({ action, calls, expires }, i) => {
      const call = calls[this.spent[i]!];
      if (call === undefined || call > before || expires < before) return;
      const after = machine.step(state, action);
      if (after === IMPOSSIBLE || after === state || this.neededNothing(action)) return;
      if (!branches.some((task) => required[task]!.action === action)) candidates.push(~i);
    });
    return candidates;
  }

  /**
   * True if the last linearized operation has an unknown outcome, and `action` leads to the same state with or without
   * that operation.
   */
  private neededNothing(action: number): boolean {
    if (this.without === IMPOSSIBLE) return false;
    return this.machine.step(this.without, action) === this.machine.step(this.state, action);
  }

  /** The first read-only operation invoked within `AHEAD` events after `task` completes, or null. */
  private nextRead(task: number): number | null {
    let entry = this.endOf[task]!;
    for (let seen = 0; seen < AHEAD && entry !== HEAD; seen++) {
      const other = this.taskAt[entry]!;
      if (other >= 0 && this.machine.looks(this.required[other]!.action)) return other;
      entry = this.next[entry]!;
    }
    return null;
  }

  /**
   * True if the search is at a dead end: `task` needs a different state, and no remaining operation can produce that
   * state before `task` completes.
   */
  private isUnsatisfiable(task: number): boolean {
    const { machine, state } = this;
    const { action, end } = this.required[task]!;
    if (machine.step(state, action) !== IMPOSSIBLE) return false;
    if (machine.wants(state, action).every((want) => this.isGiven(want, task))) return false;
    this.limit = Math.max(this.limit, end);
    return true;
  }

  private isGiven(want: number, task: number): boolean {
    const { machine, required, next, taskAt } = this;
    const last = this.endOf[task]!;
    for (let entry = next[HEAD]!; entry !== last; entry = next[entry]!) {
      const other = taskAt[entry]!;
      if (other >= 0 && other !== task && machine.gives(required[other]!.action, want)) return true;
    }
    const { end } = required[task]!;
    return this.optional.some(
      ({ action, calls }, i) => calls[this.spent[i]!]! < end && machine.gives(action, want),
    );
  }

  private place(task: number): void {
    this.placed.push(task);
    if (task < 0) {
      this.spent[~task]!++;
      return;
    }
    this.unlink(this.callOf[task]!);
    this.unlink(this.endOf[task]!);
  }

  private backtrack(): void {
    const task = this.placed.pop()!;
    if (task < 0) {
      this.spent[~task]!--;
      return;
    }
    this.relink(this.endOf[task]!);
    this.relink(this.callOf[task]!);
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
    const { required } = this;
    const ends = required
      .map((_, task) => task)
      .sort((a, b) => required[a]!.end - required[b]!.end);
    let call = 0;
    let end = 0;
    for (let entry = 1; entry < this.next.length; entry++) {
      const calls = call < required.length && required[call]!.call < required[ends[end]!]!.end;
      const task = calls ? call++ : ends[end++]!;
      (calls ? this.callOf : this.endOf)[task] = entry;
      this.taskAt[entry] = calls ? task : ~task;
      this.previous[entry] = entry - 1;
      this.next[entry - 1] = entry;
    }
  }
}

function optionalGroupsOf(tasks: readonly SearchTask[]): OptionalGroup[] {
  const byAction = new Map<number, OptionalGroup>();
  for (const { action, call, expires = Infinity } of tasks) {
    const group = byAction.get(action);
    if (group) group.calls.push(call);
    else byAction.set(action, { action, calls: [call], expires });
  }
  return [...byAction.values()];
}
