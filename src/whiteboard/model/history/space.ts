/**
 * Defines the state space in which the search tries to reproduce a target, which is a history that
 * the user typed. The space holds only runs that agree with the target so far. A step either
 * delivers a message, or sends a request that the target allows now. A request is tried at every
 * replica, because a slow clock or a leader can make seemingly symmetric replicas differ.
 *
 * Two reductions keep the space small without losing any result.
 *
 * First, a reply is always delivered in the same step as the message that caused it. Delaying the
 * reply would only make an operation end later. That never helps, because the target only requires
 * certain operations to end before others begin. A run may also need a reply to miss its operation
 * altogether. The search still finds such a run, by delaying the original message until the
 * operation has ended.
 *
 * Second, the remaining messages of a finished read are discarded. Their only possible effect is
 * read repair, which gives a replica a write that it lacks. The search can get the same effect from
 * the write's own replication message, which has either arrived already or can still be delivered.
 */
import { mixHash } from '../../../engine/kernel/random.ts';
import type { Board } from '../board.ts';
import type { SearchSpace } from '../search/breadth-first.ts';
import type { InternedMessage } from '../search/parts.ts';
import type { SearchEvent } from '../search/paths.ts';
import { StateSpace } from '../search/space.ts';
import type { SearchMove, SearchState } from '../search/space.ts';
import { MODE_TRAITS, replicaIdsOf } from '../settings.ts';
import { TargetProgressTracker } from './progress.ts';
import { mayBegin, toRequestAction } from './target.ts';
import type { TargetHistory } from './target.ts';

/** A state of the search for a run that reproduces a target history. */
export interface TargetState extends SearchState {
  /**
   * The home of each client, which is the replica that it is fixed to, packed into three bits per
   * client. Replicas are numbered from 1, and 0 means that the client may use any replica.
   */
  readonly homes: number;
}

const HOME_BITS = 3;
const HOME_MASK = 2 ** HOME_BITS - 1;

interface Step {
  readonly event: SearchEvent;
  readonly homes: number;
}

/**
 * Builds two state spaces in which to search for `target`. In `hopping` a client may switch
 * replicas, and in `sticky` it may not. `start` must be an empty board, except that it may have one
 * action that makes a clock slow.
 */
export function buildTargetSearchSpaces(start: Board, target: TargetHistory) {
  const { settings } = start;
  const options = { histories: new TargetProgressTracker(target), hasOnlyStoppedClocks: true };
  const space = new StateSpace(start, [], {}, options);
  const replicas = MODE_TRAITS[settings.mode].clientsCoordinate
    ? [undefined]
    : replicaIdsOf(settings);
  /** The search moves that send a request, indexed by client, then operation, then replica. */
  const moves: SearchMove[][][] = target.map((own, client) =>
    own.map((operation, at) =>
      replicas.map((replica) => space.moveOf(toRequestAction(operation, client, replica), at)),
    ),
  );

  function stepsIn({ history, messages, homes }: TargetState, isSticky: boolean): Step[] {
    const steps: Step[] = [];
    const endedCounts = history.clients.map(({ ended }) => ended);
    for (const [client, { began, ended }] of history.clients.entries()) {
      const next = target[client]![began];
      if (!next || began > ended || !mayBegin(next, endedCounts)) continue;
      const shift = client * HOME_BITS;
      const home = (homes >> shift) & HOME_MASK;
      const others = homes & ~(HOME_MASK << shift);
      // A client's `home` is the replica that it is fixed to. Forget it after the client's last
      // request, so that states that differ only in that home can be merged.
      const keepsHome = isSticky && began + 1 < target[client]!.length;
      for (const [at, event] of moves[client]![began]!.entries())
        if (home === 0 || home === at + 1)
          steps.push({ event, homes: keepsHome ? others | ((at + 1) << shift) : others });
    }
    for (const [index, message] of messages.entries())
      if (message) steps.push({ event: { kind: 'deliver', index }, homes });
    return steps;
  }

  function after(state: TargetState, { event, homes }: Step): TargetState | null {
    const reached = space.after(state, event);
    const answered = reached && space.withReplies(reached);
    if (!answered) return null;
    const { clients } = answered.history;
    const isLate = ({ client, ordinal }: InternedMessage): boolean =>
      target[client]?.[ordinal]?.kind === 'read' && ordinal < clients[client]!.ended;
    const messages = answered.messages.map((message) =>
      message && isLate(message) ? null : message,
    );
    return { ...answered, messages, homes };
  }

  const spaceWhere = (isSticky: boolean): SearchSpace<TargetState> => ({
    initial: { ...space.initial, homes: 0 },
    get bytes() {
      return space.bytes;
    },
    get played() {
      return space.played;
    },
    hashOf: (state, half) => mixHash(space.hashOf(state, half), state.homes),
    successors: (state) => stepsIn(state, isSticky).map((step) => after(state, step)),
    successor: (state, step) => after(state, stepsIn(state, isSticky)[step]!)!,
  });

  // Both state spaces share one cache of simulated transitions.
  return { hopping: spaceWhere(false), sticky: spaceWhere(true) };
}

/**
 * Returns whether every operation of the target has ended. A write that gets no reply only needs to
 * have begun.
 */
export const hasCompletedTarget = ({ history }: SearchState, target: TargetHistory): boolean =>
  history.clients.every(({ began, ended }, client) => {
    const own = target[client]!;
    return (own.at(-1)!.isOpen ? began : ended) === own.length;
  });
