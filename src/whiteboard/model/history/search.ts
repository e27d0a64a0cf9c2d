/**
 * Answers the question "Which system could answer like this?" for one system. The target is a
 * history that the user typed. The search looks for a run of the system that gives the same results
 * in the same real-time order.
 *
 * If a single register could give those results in some order, the operations are played in that
 * order, and the answer is yes for every system. Otherwise the answer for Raft is no, because Raft
 * is linearizable. For the other systems, the state space is searched. A short breadth-first search
 * comes first, because it finds a shortest run. A best-first search follows, and either finds a
 * longer run or visits every state.
 *
 * Every "yes" is verified by replaying the run. A "no" assumes three replicas, and covers any delay
 * or loss of messages. It does not cover crashes, timeouts or retries.
 */
import { SECOND } from '../../../engine/model.ts';
import type { BoardAction } from '../actions.ts';
import { boardActions, emptyBoard, withStep } from '../board.ts';
import type { Board } from '../board.ts';
import { bestFirstSearch } from '../search/best-first.ts';
import { breadthFirstSearch } from '../search/breadth-first.ts';
import type { SearchOutcome, SearchSpace } from '../search/breadth-first.ts';
import { pathToActions } from '../search/paths.ts';
import { BOARD_LIMITS, BOARD_CLIENT_IDS, MODE_TRAITS, replicaIdsOf } from '../settings.ts';
import type { BoardSettings } from '../settings.ts';
import { findLegalOrder, playOperationsInOrder } from './legal-order.ts';
import {
  reproducesTarget,
  withOpenWriteRepliesDropped,
  withoutUnneededDeliveries,
} from './replay.ts';
import { hasCompletedTarget, buildTargetSearchSpaces } from './space.ts';
import type { TargetState } from './space.ts';
import { SYSTEM_TRAITS, usesClocks } from './systems.ts';
import type { ReplicationSystem } from './systems.ts';
import {
  clientsWithAwaitedWrite,
  findReadOfUnwrittenValue,
  withLastWriteUnanswered,
} from './target.ts';
import type { TargetHistory } from './target.ts';

/** Assumptions that the search may relax if the system cannot otherwise reproduce the history. */
export interface SearchRelaxations {
  /** Allows one clock to be a minute slow. */
  readonly slowClock?: boolean;
  /**
   * Allows one write to get no reply, even though it has a reply in the typed history. The write
   * must be its client's last operation.
   */
  readonly openWrite?: boolean;
}

export interface HistorySearchInput {
  readonly target: TargetHistory;
  readonly system: ReplicationSystem;
  readonly allows?: SearchRelaxations;
  readonly maxStates?: number;
}

interface Yes {
  readonly kind: 'yes';
  readonly settings: BoardSettings;
  readonly actions: readonly BoardAction[];
  /**
   * Whether a client switches between replicas during the run.
   * - `none`: no client does.
   * - `needed`: a client does, and an exhaustive search found no run that avoids it.
   * - `used`: a client does, but the search for a run that avoids it did not finish.
   */
  readonly hopping: 'none' | 'needed' | 'used';
  /** The host whose clock is slow, or null if all clocks are correct. */
  readonly slowClock: string | null;
  /**
   * If the run had to leave a write unanswered, the index of that write in the typed history.
   * Otherwise null.
   */
  readonly openWrite: number | null;
}

type No =
  | { readonly kind: 'no'; readonly basis: 'search' | 'guarantee' }
  /**
   * The history has a read of a value that is never written. `read` is that read's index in the
   * history.
   */
  | { readonly kind: 'no'; readonly basis: 'unwritten'; readonly read: number };

interface Undecided {
  readonly kind: 'undecided';
  readonly limit: 'states' | 'steps' | 'memory';
}

interface Counted {
  readonly states: number;
}

export type HistorySearchResult = Counted & (Yes | No | Undecided);
export type HistorySearchProgress = HistorySearchResult | Searching;
type Searching = Counted & { readonly kind: 'searching' };

/** The maximum number of states to explore for one system, summed over all its searches. */
const HISTORY_STATES = 1_000_000;
const BREADTH_FIRST_STATES = 1000;
const SLOW_CLOCK = -60 * SECOND;

/**
 * One search for a run, with a specific choice of relaxations. If `slowClock` and `openWrite` are
 * null, the run must match the typed history exactly.
 */
interface Attempt extends Pick<Yes, 'slowClock' | 'openWrite'> {
  readonly target: TargetHistory;
}

/**
 * Lists the searches to try. Attempts with fewer relaxations come first, so that a run uses a
 * relaxation only if it has to.
 */
function attemptsFor(
  { target, system, allows = {} }: HistorySearchInput,
  { settings }: Board,
): Attempt[] {
  const opened = (allows.openWrite ? clientsWithAwaitedWrite(target) : []).map((client) => ({
    target: withLastWriteUnanswered(target, client),
    openWrite: target[client]!.at(-1)!.index,
  }));
  const writers = BOARD_CLIENT_IDS.filter((_, client) =>
    target[client]?.some(({ kind }) => kind === 'write'),
  );
  const timestampingHosts = MODE_TRAITS[settings.mode].clientsCoordinate
    ? writers
    : replicaIdsOf(settings);
  const clocks = [null, ...(allows.slowClock && usesClocks(system) ? timestampingHosts : [])];
  return [{ target, openWrite: null }, ...opened].flatMap((variant) =>
    clocks.map((slowClock) => ({ ...variant, slowClock })),
  );
}

function hasHop(actions: readonly BoardAction[]): boolean {
  const requests = actions.filter((action) => action.kind === 'request');
  return requests.some(({ client, replica }) =>
    requests.some((other) => other.client === client && other.replica !== replica),
  );
}

class SystemSearch {
  states = 0;
  private readonly search: HistorySearchInput;
  private readonly empty: Board;

  constructor(search: HistorySearchInput) {
    this.search = search;
    this.empty = emptyBoard({
      ...SYSTEM_TRAITS[search.system].settings,
      clients: search.target.length,
    });
  }

  *answer(): Generator<Searching, Yes | No | Undecided> {
    const unwritten = findReadOfUnwrittenValue(this.search.target);
    if (unwritten) return { kind: 'no', basis: 'unwritten', read: unwritten.index };
    let withoutRun: No | Undecided | undefined;
    for (const attempt of attemptsFor(this.search, this.empty)) {
      const answer = yield* this.answerTo(attempt);
      if (answer.kind === 'yes') return answer;
      if (withoutRun?.kind !== 'undecided') withoutRun = answer;
    }
    return withoutRun!;
  }

  private *answerTo(attempt: Attempt): Generator<Searching, Yes | No | Undecided> {
    const { target, slowClock } = attempt;
    const order = slowClock ? null : findLegalOrder(target);
    if (order) {
      const played = playOperationsInOrder(this.empty, target, order);
      const actions = played && withOpenWriteRepliesDropped(played, target);
      const fits = actions && actions.length <= BOARD_LIMITS.steps;
      return fits ? this.yes(attempt, actions, 'none') : { kind: 'undecided', limit: 'steps' };
    }
    if (SYSTEM_TRAITS[this.search.system].isLinearizable) return { kind: 'no', basis: 'guarantee' };

    const start = slowClock
      ? withStep(this.empty, { kind: 'clock', host: slowClock, offset: SLOW_CLOCK })!
      : this.empty;
    const spaces = buildTargetSearchSpaces(start, target);
    const actionsAlong = ({ path }: SearchOutcome & { readonly kind: 'found' }) => {
      const stage = { settings: start.settings, simulation: start.simulation.clone() };
      const actions = withOpenWriteRepliesDropped(
        [...boardActions(start), ...pathToActions(stage, path)],
        target,
      );
      return withoutUnneededDeliveries(this.empty, actions, target);
    };
    const anywhere = yield* this.explore(spaces.hopping, target);
    if (anywhere.kind === 'none') return { kind: 'no', basis: 'search' };
    if (anywhere.kind === 'unfinished') return { kind: 'undecided', limit: anywhere.limit };
    const actions = actionsAlong(anywhere);
    if (!hasHop(actions)) return this.yes(attempt, actions, 'none');
    // Search again with each client fixed to one replica (`sticky`). Clients that switch replicas
    // can read almost any value, so a run without switching is more informative.
    const atHome = yield* this.explore(spaces.sticky, target);
    if (atHome.kind === 'found') return this.yes(attempt, actionsAlong(atHome), 'none');
    return this.yes(attempt, actions, atHome.kind === 'none' ? 'needed' : 'used');
  }

  private *explore(
    space: SearchSpace<TargetState>,
    target: TargetHistory,
  ): Generator<Searching, SearchOutcome> {
    const statesLeft = () => (this.search.maxStates ?? HISTORY_STATES) - this.states;
    const question = {
      isGoal: (state: TargetState) => hasCompletedTarget(state, target),
      // Leave room within the step limit for the steps that are not searched: one to set a clock,
      // and one per client to drop a reply.
      maxSteps: BOARD_LIMITS.steps - 1 - target.length,
    };
    const maxStates = Math.min(BREADTH_FIRST_STATES, statesLeft());
    const shortest = yield* this.counted(
      breadthFirstSearch(space, { ...question, isFinal: () => false, maxStates }),
    );
    if (shortest.kind !== 'unfinished') return shortest;
    const rankOf = ({ history }: TargetState) =>
      history.clients.reduce((sum, { ended }) => sum + ended, 0);
    return yield* this.counted(
      bestFirstSearch(space, { ...question, rankOf, maxStates: statesLeft() }),
    );
  }

  private *counted(
    explorer: Generator<Counted, Counted & SearchOutcome>,
  ): Generator<Searching, SearchOutcome> {
    const before = this.states;
    for (;;) {
      const { done, value } = explorer.next();
      this.states = before + value.states;
      if (done) return value;
      yield { kind: 'searching', states: this.states };
    }
  }

  private yes(attempt: Attempt, actions: readonly BoardAction[], hopping: Yes['hopping']): Yes {
    const { target, slowClock, openWrite } = attempt;
    if (!reproducesTarget(this.empty, actions, target))
      throw new Error('the run that was found does not answer like the history');
    return { kind: 'yes', settings: this.empty.settings, actions, hopping, slowClock, openWrite };
  }
}

/**
 * Searches for a run of the system that reproduces the target history. The generator yields its
 * progress about ten times a second, and then the answer. To cancel the search, stop iterating.
 */
export function* searchHistory(search: HistorySearchInput): Generator<HistorySearchProgress> {
  const running = new SystemSearch(search);
  const answer = yield* running.answer();
  yield { ...answer, states: running.states };
}
