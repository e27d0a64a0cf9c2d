/**
 * A best-first search of a state space. It always expands the state that has made the most
 * progress. On a tie, it takes the state that was found most recently. Each state is visited once.
 *
 * It reaches a deep goal much sooner than breadth-first search, but its path may not be the
 * shortest. If there is no goal, it visits every state, as breadth-first search does.
 */
import {
  SIMULATED_EVENT_COST,
  MAX_SEARCH_BYTES,
  STATES_PER_PROGRESS_REPORT,
} from './breadth-first.ts';
import type { SearchOutcome, SearchOptions, SearchSpace } from './breadth-first.ts';
import { SeenStates } from './seen.ts';
import type { SearchState } from './space.ts';

export interface BestFirstOptions<State> extends Omit<SearchOptions<State>, 'isFinal'> {
  /** Returns a state's progress towards the goal, as a small non-negative integer. */
  readonly rankOf: (state: State) => number;
}

interface Visited {
  readonly states: number;
}

export function* bestFirstSearch<State extends SearchState>(
  space: SearchSpace<State>,
  { isGoal, rankOf, maxStates, maxSteps }: BestFirstOptions<State>,
): Generator<Visited, Visited & SearchOutcome> {
  const seen = new SeenStates();
  const isNew = (state: State) => seen.add(space.hashOf(state, 0), space.hashOf(state, 1));
  const waitingByRank = [[{ state: space.initial, steps: 0 }]];
  isNew(space.initial);
  let hasCutPath = false;
  let visited = 0;
  let reportAt = 0;
  for (;;) {
    const states = seen.size;
    const next = waitingByRank.findLast((waiting) => waiting?.length > 0)?.pop();
    if (!next)
      return hasCutPath ? { kind: 'unfinished', limit: 'steps', states } : { kind: 'none', states };
    if (states >= maxStates) return { kind: 'unfinished', limit: 'states', states };
    if (space.bytes > MAX_SEARCH_BYTES) return { kind: 'unfinished', limit: 'memory', states };
    const successors = space.successors(next.state);
    const steps = next.steps + 1;
    // The first successor is added last, so that it is expanded first.
    for (const state of successors.toReversed()) {
      if (!state || !isNew(state)) continue;
      if (steps > maxSteps) hasCutPath = true;
      else if (isGoal(state)) return { kind: 'found', path: state.path, states: seen.size };
      else (waitingByRank[rankOf(state)] ??= []).push({ state, steps });
    }
    visited += successors.length;
    const work = visited + space.played * SIMULATED_EVENT_COST;
    if (work < reportAt) continue;
    reportAt = work + STATES_PER_PROGRESS_REPORT;
    yield { states: seen.size };
  }
}
