/** A try's caption changes once a step has had its effect, so that no sentence tells what is yet to be seen. */
import type { Try } from '../../../engine/internal.ts';
import { anyBroken } from '../../../store/run/fault-status.ts';
import type { State } from '../../../store/state/state.ts';

type Steps = Try['steps'];

/** The position of the step whose caption is due, of the steps that are done. It was `shown` so far; -1 is none. */
export function captionStep(done: Steps, shown: number, state: State): number {
  const next = done.findIndex(({ say }, i) => i > shown && say !== undefined);
  return next >= 0 && hasHadEffect(done.slice(0, next + 1), state)
    ? captionStep(done, next, state)
    : shown;
}

/** Whether the last of them is on the map, or answered. */
function hasHadEffect(steps: Steps, { slice, scenario }: State): boolean {
  const last = steps.at(-1)!.action;
  if (last?.kind === 'repair') return !anyBroken(slice);
  if (last?.kind === 'cut' || last?.kind === 'block' || last?.kind === 'crash')
    return anyBroken(slice);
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
