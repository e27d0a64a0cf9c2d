/**
 * Replays a run that the search has found, to verify that it reproduces the target (the history
 * that the user typed) and to remove unnecessary steps.
 */
import { perform } from '../actions.ts';
import type { BoardAction, Stage } from '../actions.ts';
import type { Board } from '../board.ts';
import { CLIENTS } from '../settings.ts';
import type { Target } from './target.ts';

function matchesTarget({ simulation }: Stage, target: Target): boolean {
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
export function reproduces(start: Board, actions: readonly BoardAction[], target: Target): boolean {
  const stage = { settings: start.settings, simulation: start.simulation.clone() };
  return actions.every((action) => perform(stage, action)) && matchesTarget(stage, target);
}

/**
 * Adds an action that drops the reply to each write that has no reply in the target. The write then
 * stays unanswered however many replicas receive it.
 */
export function withAnswersLost(actions: readonly BoardAction[], target: Target): BoardAction[] {
  return actions.flatMap((action, at): BoardAction[] => {
    if (action.kind !== 'request') return [action];
    const { client } = action;
    const last = actions.findLastIndex(
      (other) => other.kind === 'request' && other.client === client,
    );
    const isOpen = at === last && target[CLIENTS.indexOf(client)]!.at(-1)!.isOpen;
    return isOpen ? [{ kind: 'lose-answer', client }, action] : [action];
  });
}

/** Removes each message delivery that is not needed to reproduce the target. */
export function withoutIdleDeliveries(
  start: Board,
  actions: readonly BoardAction[],
  target: Target,
): readonly BoardAction[] {
  let needed = actions;
  for (let at = actions.length - 1; at >= 0; at--) {
    const shorter = needed.toSpliced(at, 1);
    if (needed[at]!.kind === 'deliver' && reproduces(start, shorter, target)) needed = shorter;
  }
  return needed;
}
