/**
 * Replays a run that the search has found. The replay verifies that the run reproduces the target
 * (the history that the user typed), and is also used to remove unnecessary steps.
 */
import { performStep } from '../actions.ts';
import type { BoardAction, BoardSimulation } from '../actions.ts';
import type { Board } from '../board.ts';
import { BOARD_CLIENT_IDS } from '../settings.ts';
import type { TargetHistory } from './target.ts';

function matchesTarget({ simulation }: BoardSimulation, target: TargetHistory): boolean {
  const records = target.map((_, client) => simulation.operations.ofClient(client));
  return target.every((own, client) =>
    own.every(({ kind, value, after, isOpen }, at) => {
      const record = records[client]![at];
      if (!record || record.outcome !== (isOpen ? null : 'ok')) return false;
      if (kind === 'read' && record.seen?.data !== value) return false;
      return after.every((count, other) => {
        const earlier = records[other]![count - 1];
        return count === 0 || (earlier?.outcome && earlier.finishedIndex < record.invokedIndex);
      });
    }),
  );
}

/**
 * Returns whether every action is possible and the resulting run gives the target's results in the
 * target's real-time order. `start` must be a board without steps.
 */
export function reproducesTarget(
  start: Board,
  actions: readonly BoardAction[],
  target: TargetHistory,
): boolean {
  const stage = { settings: start.settings, simulation: start.simulation.clone() };
  return actions.every((action) => performStep(stage, action)) && matchesTarget(stage, target);
}

/**
 * An open write is a write in the target that never gets a reply. For each one, adds an action that
 * drops the reply, so that the write stays unanswered however many replicas receive it.
 */
export function withOpenWriteRepliesDropped(
  actions: readonly BoardAction[],
  target: TargetHistory,
): BoardAction[] {
  return actions.flatMap((action, at): BoardAction[] => {
    if (action.kind !== 'request') return [action];
    const { client } = action;
    const last = actions.findLastIndex(
      (other) => other.kind === 'request' && other.client === client,
    );
    const isOpen = at === last && target[BOARD_CLIENT_IDS.indexOf(client)]!.at(-1)!.isOpen;
    return isOpen ? [{ kind: 'lose-answer', client }, action] : [action];
  });
}

/** Removes each message delivery that is not needed to reproduce the target. */
export function withoutUnneededDeliveries(
  start: Board,
  actions: readonly BoardAction[],
  target: TargetHistory,
): readonly BoardAction[] {
  let needed = actions;
  for (let at = actions.length - 1; at >= 0; at--) {
    const shorter = needed.toSpliced(at, 1);
    if (needed[at]!.kind === 'deliver' && reproducesTarget(start, shorter, target))
      needed = shorter;
  }
  return needed;
}
