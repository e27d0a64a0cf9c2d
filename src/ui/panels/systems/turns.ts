/** What is said of a try changes once what was done has come to something: no sentence tells what is yet to be seen. */
import type { Deed, Try } from '../../../engine/index.ts';
import { anyBroken } from '../../../store/run/broken.ts';
import type { State } from '../../../store/state/state.ts';

type Told = Pick<State, 'slice' | 'scenario'>;

/** Whether it changes now, after so many steps, having changed so often. */
export function turnsNow(
  { steps }: Pick<Try, 'steps'>,
  { done, turn }: { readonly done: number; readonly turn: number },
  now: Told,
): boolean {
  const at = steps.flatMap(({ turns }, i) => (turns ? [i] : []))[turn];
  if (at === undefined || at >= done) return false;
  return hasCome(
    steps.slice(0, at + 1).map(({ deed }) => deed),
    now,
  );
}

/** Whether the last of them is seen on the map, or answered. */
function hasCome(deeds: readonly Deed[], { slice, scenario }: Told): boolean {
  const last = deeds.at(-1)!;
  if (last.kind === 'watch') return true;
  if (last.kind === 'repair') return !anyBroken(slice);
  if (last.kind !== 'invoke') return anyBroken(slice);
  const asked = deeds.filter((deed) => deed.kind === 'invoke' && deed.client === last.client);
  const answered = slice.operations.filter(
    ({ byHand, client, outcome }) =>
      byHand && outcome !== null && scenario.clients[client]?.id === last.client,
  );
  return answered.length >= asked.length;
}
