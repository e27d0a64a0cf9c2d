/**
 * Takes a history that the user typed, and finds a sequential order of its operations in which each
 * read returns the latest write. Can also play that order on a whiteboard.
 *
 * The order is found by a depth-first search that remembers its dead ends. If such an order exists,
 * any system can reproduce the history by running one operation at a time, so there is no need to
 * search the system's state space.
 */
import type { BoardAction } from '../actions.ts';
import { boardActions, withDeliveries, withStep } from '../board.ts';
import type { Board } from '../board.ts';
import { MODE_TRAITS, replicaIdsOf } from '../settings.ts';
import { mayBegin, toRequestAction } from './target.ts';
import type { TargetHistory } from './target.ts';

/**
 * Returns a valid order of the operations, or null if there is none. The order is a list of client
 * indexes: `[0, 1, 0]` means client 0's first operation, then client 1's first, then client 0's
 * second.
 *
 * The order includes every write that never completed, although such a write need not take effect.
 * This is harmless. No operation has to follow such a write, so it can come last, where no read
 * sees it.
 */
export function findLegalOrder(target: TargetHistory): number[] | null {
  const deadEnds = new Set<string>();
  function from(
    ended: readonly number[],
    values: Readonly<Record<string, number>>,
  ): number[] | null {
    if (target.every(({ length }, client) => ended[client] === length)) return [];
    const state = JSON.stringify([ended, values]);
    if (deadEnds.has(state)) return null;
    // Try the operations in the order in which they were typed, so that the run resembles the
    // history.
    const candidates = target
      .flatMap((own, client) =>
        own
          .slice(ended[client])
          .slice(0, 1)
          .map((next) => ({ next, client })),
      )
      .toSorted((a, b) => a.next.index - b.next.index);
    for (const { next, client } of candidates) {
      const { kind, key, value } = next;
      if (!mayBegin(next, ended) || (kind === 'read' && values[key] !== value)) continue;
      const rest = from(ended.with(client, ended[client]! + 1), { ...values, [key]: value });
      if (rest) return [client, ...rest];
    }
    deadEnds.add(state);
    return null;
  }
  const initial = Object.fromEntries(target.flat().map(({ key }) => [key, 0]));
  return from(
    target.map(() => 0),
    initial,
  );
}

/**
 * Returns the client's home, which is the replica that it sends its requests to. If the protocol
 * has a leader, all clients use the leader, which takes the fewest steps. Otherwise the clients are
 * spread over the replicas.
 */
function homeOf({ settings, simulation }: Board, client: number): string | undefined {
  if (MODE_TRAITS[settings.mode].clientsCoordinate) return undefined;
  const replicas = replicaIdsOf(settings);
  const hasLeader = simulation.replicas[0]!.protocol.agreesBy === 'log';
  return replicas[hasLeader ? 0 : client % replicas.length];
}

/**
 * Plays the operations on the board one at a time in the given order, delivering all messages after
 * each. Returns the board's actions, or null if a request cannot be added, as when the step limit
 * is reached.
 */
export function playOperationsInOrder(
  start: Board,
  target: TargetHistory,
  order: readonly number[],
): BoardAction[] | null {
  const remaining = target.map((own) => [...own]);
  let board = start;
  for (const client of order) {
    const asked = withStep(
      board,
      toRequestAction(remaining[client]!.shift()!, client, homeOf(start, client)),
    );
    if (!asked) return null;
    board = withDeliveries(asked);
  }
  return boardActions(board);
}
