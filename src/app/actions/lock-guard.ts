/** Enforces read-only share links: the recipient can play the run and compare modes, but cannot change the run. */
import type { Actions } from '../state/state.ts';
import { isInputLocked } from '../player/guided.ts';
import type { AppParts } from '../parts.ts';

export const CHANGING: ReadonlySet<string> = new Set<keyof Actions>([
  'cut',
  'heal',
  'repairAll',
  'intervene',
  'pay',
  'payTogether',
  'change',
  'read',
  'setMode',
  'changeSettings',
  'openRun',
  'undo',
  'redo',
  'reseed',
  'setScenarioField',
  'setTraffic',
]);

export function withLockGuard({ store, session }: AppParts, actions: Actions): Actions {
  const isLocked = () => store.getState().lock !== 'none' || isInputLocked(store.getState());
  const refuse = () => session.showNotice({ key: 'locked', parameters: {} });
  const guard = ([name, act]: [string, (...all: unknown[]) => unknown]) => [
    name,
    CHANGING.has(name) ? (...all: unknown[]) => (isLocked() ? refuse() : act(...all)) : act,
  ];
  return Object.fromEntries(Object.entries(actions).map(guard)) as Actions;
}
