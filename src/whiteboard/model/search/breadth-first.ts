/** Visits each state once, by a shortest path. Of a state it keeps only its hash, its parent and the step between them. */
import { alongLineage } from './lineage.ts';
import type { Path } from './paths.ts';
import { SeenStates } from './seen.ts';
import type { SearchState } from './space.ts';

export interface Coverage {
  readonly states: number;
  /** Every story of up to this many steps has been tried, and none meets the goal. */
  readonly depth: number;
}

export type Exhaustion =
  /** No story of any length meets the goal. */
  | { readonly kind: 'none' }
  | { readonly kind: 'unfinished'; readonly limit: 'states' | 'steps' | 'memory' };

/** What a search needs of a space of states. A step is a place in the list of successors. */
export interface Space<State> {
  readonly initial: State;
  readonly bytes: number;
  readonly played: number;
  hashOf(state: State, half: 0 | 1): number;
  successors(state: State): readonly (State | null)[];
  successor(state: State, step: number): State;
}

export type Finding = Exhaustion | { readonly kind: 'found'; readonly path: Path };

export interface Question<State = SearchState> {
  readonly isGoal: (state: State) => boolean;
  /** True if no later state can be a goal where this one is not. */
  readonly isFinal: (state: State) => boolean;
  readonly maxStates: number;
  readonly maxSteps: number;
}

/** For replicas, messages and transitions. The process takes several times as much, since the collector is lazy. */
export const MOST_BYTES = 20_000_000;
/** An estimate of the time to play one event, as a number of states. */
export const COST_OF_PLAYING = 100;
/** The number of states between two reports, which is about a tenth of a second. */
export const REPORT_EVERY = 50_000;

/** The states to expand, in the order in which they were found: two numbers for each. */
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

export function* breadthFirst<State extends SearchState>(
  space: Space<State>,
  { isGoal, isFinal, maxStates, maxSteps }: Question<State>,
): Generator<Coverage, Coverage & Finding> {
  const seen = new SeenStates();
  const queue = new Queue();
  const isNew = (state: State) => seen.add(space.hashOf(state, 0), space.hashOf(state, 1));
  const stateAt = alongLineage(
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
  const coverage = (): Coverage => ({ states: seen.size, depth });
  for (let index = 0; index < queue.length; index++) {
    if (index === firstDeeper) {
      depth = depth + 1;
      firstDeeper = queue.length;
    }
    if (depth >= maxSteps) return { kind: 'unfinished', limit: 'steps', ...coverage() };
    if (seen.size >= maxStates) return { kind: 'unfinished', limit: 'states', ...coverage() };
    if (space.bytes > MOST_BYTES) return { kind: 'unfinished', limit: 'memory', ...coverage() };
    const successors = space.successors(stateAt(index));
    for (let step = 0; step < successors.length; step++) {
      const state = successors[step];
      if (!state || !isNew(state)) continue;
      if (isGoal(state)) return { kind: 'found', path: state.path, ...coverage() };
      if (!isFinal(state)) queue.push(index, step);
    }
    visited += successors.length;
    const work = visited + space.played * COST_OF_PLAYING;
    if (work < reportAt) continue;
    reportAt = work + REPORT_EVERY;
    yield coverage();
  }
  return { kind: 'none', states: seen.size, depth: depth + 1 };
}
