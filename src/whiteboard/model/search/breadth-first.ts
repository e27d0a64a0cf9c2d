/**
 * A breadth-first search of a state space, which finds a shortest path to a goal. Each state is
 * visited once.
 *
 * To save memory, the search does not store states. For each state it keeps only a hash, the index
 * of its parent, and the step from that parent, and it recomputes the state when it is expanded.
 * The search is a generator that yields its progress regularly, so the caller can cancel it.
 */
import { memoizeAlongPath } from './lineage.ts';
import type { SearchPath } from './paths.ts';
import { SeenStates } from './seen.ts';
import type { SearchState } from './space.ts';

export interface SearchCoverage {
  readonly states: number;
  /** The depth that has been fully searched: no path of up to this many steps meets the goal. */
  readonly depth: number;
}

/** The ways in which a search can end without finding a goal. */
export type NotFoundResult =
  /** All states were visited, and no path of any length meets the goal. */
  | { readonly kind: 'none' }
  | { readonly kind: 'unfinished'; readonly limit: 'states' | 'steps' | 'memory' };

/**
 * The interface of a state space, as the search algorithms need it. A step is identified by its
 * index in a state's list of successors.
 */
export interface SearchSpace<State> {
  readonly initial: State;
  /** An estimate of the memory that the state space uses, in bytes. */
  readonly bytes: number;
  /** The number of events that have been simulated so far. */
  readonly played: number;
  hashOf(state: State, half: 0 | 1): number;
  successors(state: State): readonly (State | null)[];
  successor(state: State, step: number): State;
}

export type SearchOutcome = NotFoundResult | { readonly kind: 'found'; readonly path: SearchPath };

export interface SearchOptions<State = SearchState> {
  readonly isGoal: (state: State) => boolean;
  /**
   * Returns true if the state need not be expanded. This is safe when further steps cannot turn a
   * state that misses the goal into one that meets it.
   */
  readonly isFinal: (state: State) => boolean;
  readonly maxStates: number;
  readonly maxSteps: number;
}

/**
 * The memory limit for the cached replicas, messages and transitions, in bytes. The process uses
 * several times as much, because garbage is collected lazily.
 */
export const MAX_SEARCH_BYTES = 20_000_000;
/** The estimated cost of simulating one event, relative to the cost of visiting one state. */
export const SIMULATED_EVENT_COST = 100;
/**
 * The number of visited states between two progress reports. It corresponds to about a tenth of a
 * second.
 */
export const STATES_PER_PROGRESS_REPORT = 50_000;

/**
 * The queue of states to expand, in the order in which they were found. Each state is stored as two
 * integers: its parent's index, and the step from that parent.
 */
class Queue {
  length = 0;
  private numbers = new Int32Array(2 ** 10);

  push(parent: number, step: number): void {
    if (2 * this.length === this.numbers.length) {
      const grown = new Int32Array(4 * this.length);
      grown.set(this.numbers);
      this.numbers = grown;
    }
    this.numbers[2 * this.length] = parent;
    this.numbers[2 * this.length++ + 1] = step;
  }

  parentOf(index: number): number {
    return this.numbers[2 * index]!;
  }

  stepTo(index: number): number {
    return this.numbers[2 * index + 1]!;
  }
}

export function* breadthFirstSearch<State extends SearchState>(
  space: SearchSpace<State>,
  { isGoal, isFinal, maxStates, maxSteps }: SearchOptions<State>,
): Generator<SearchCoverage, SearchCoverage & SearchOutcome> {
  const seen = new SeenStates();
  const queue = new Queue();
  const isNew = (state: State) => seen.add(space.hashOf(state, 0), space.hashOf(state, 1));
  const stateAt = memoizeAlongPath(
    [0, space.initial],
    (index: number) => queue.parentOf(index),
    (parent, index) => space.successor(parent, queue.stepTo(index)),
  );
  isNew(space.initial);
  queue.push(0, 0);
  let depth = 0;
  let firstDeeper = 1;
  let visited = 0;
  let reportAt = 0;
  const coverage = (): SearchCoverage => ({ states: seen.size, depth });
  for (let index = 0; index < queue.length; index++) {
    if (index === firstDeeper) {
      depth = depth + 1;
      firstDeeper = queue.length;
    }
    if (depth >= maxSteps) return { kind: 'unfinished', limit: 'steps', ...coverage() };
    if (seen.size >= maxStates) return { kind: 'unfinished', limit: 'states', ...coverage() };
    if (space.bytes > MAX_SEARCH_BYTES)
      return { kind: 'unfinished', limit: 'memory', ...coverage() };
    const successors = space.successors(stateAt(index));
    for (let step = 0; step < successors.length; step++) {
      const state = successors[step];
      if (!state || !isNew(state)) continue;
      if (isGoal(state)) return { kind: 'found', path: state.path, ...coverage() };
      if (!isFinal(state)) queue.push(index, step);
    }
    visited += successors.length;
    const work = visited + space.played * SIMULATED_EVENT_COST;
    if (work < reportAt) continue;
    reportAt = work + STATES_PER_PROGRESS_REPORT;
    yield coverage();
  }
  return { kind: 'none', states: seen.size, depth: depth + 1 };
}
