/** A run that was lent to be watched: whoever opened its link plays and compares, and changes nothing. */
import type { Actions } from '../state/state.ts';

/** What changes the run on screen. */
export const CHANGING: ReadonlySet<string> = new Set<keyof Actions>([
  'cut',
  'heal',
  'repairAll',
  'hand',
  'pay',
  'change',
  'check',
  'setMode',
  'tune',
  'openRun',
  'undo',
  'redo',
  'anotherSeed',
  'refit',
  'setTraffic',
]);

/** The same actions; while `isLocked`, those that would change the run only `refuse`. */
export function guarded(actions: Actions, isLocked: () => boolean, refuse: () => void): Actions {
  const guard = ([name, act]: [string, (...all: unknown[]) => unknown]) => [
    name,
    CHANGING.has(name) ? (...all: unknown[]) => (isLocked() ? refuse() : act(...all)) : act,
  ];
  return Object.fromEntries(Object.entries(actions).map(guard)) as Actions;
}
