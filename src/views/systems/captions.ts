/** Chooses a scripted demo's caption. A step's caption appears only after the step has taken effect. */
import type { Try } from '../../engine/internal.ts';
import { anyBroken } from '../../app/run/fault-status.ts';
import type { State } from '../../app/state/state.ts';

type Steps = Try['steps'];

/**
 * Returns the index of the demo step whose caption to show: the latest captioned step that has taken effect. The result
 * is never less than `shown`, the index shown so far (-1 for none).
 */
export function captionStep(done: Steps, shown: number, state: State): number {
  const next = done.findIndex(({ say }, i) => i > shown && say !== undefined);
  return next >= 0 && hasHadEffect(done.slice(0, next + 1), state)
    ? captionStep(done, next, state)
    : shown;
}

/** True once the last of `steps` has taken effect: its fault or repair is applied, or its request is done. */
function hasHadEffect(steps: Steps, { slice, scenario }: State): boolean {
  const last = steps.at(-1)!.action;
  if (last?.kind === 'repair') return !anyBroken(slice);
  if (last?.kind === 'cut' || last?.kind === 'block') return anyBroken(slice);
  if (last?.kind !== 'invoke') return true;
  const asked = steps.filter(
    ({ action }) => action?.kind === 'invoke' && action.client === last.client,
  );
  const answered = slice.operations.filter(
    ({ byHand, client, outcome }) =>
      byHand && outcome !== null && scenario.clients[client]?.id === last.client,
  );
  return answered.length >= asked.length;
}
