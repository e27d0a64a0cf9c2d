/**
 * Rejects actions that would change the run while the run is locked. A read-only share link locks
 * the run: the recipient can play it and compare modes, but cannot change it. A lesson also locks
 * the run outside its exercises.
 */
import type { Actions } from '../state/state.ts';
import { isActionAwaited, isInputLocked } from '../player/guided.ts';
import type { App } from '../state/app.ts';
import type { RunSession } from '../run/session.ts';

interface Parts extends Pick<App, 'store'> {
  readonly session: Pick<RunSession, 'showNotice'>;
}

/**
 * The actions that add an intervention (a fault, a repair or a client request) to the run. A lesson
 * may prompt the user to take such an action, so these are allowed while a prompt is open.
 */
const INTERVENING: ReadonlySet<string> = new Set<keyof Actions>([
  'cut',
  'heal',
  'repairAll',
  'intervene',
  'pay',
  'payTogether',
  'payStepByStep',
  'change',
  'read',
]);

const OTHER_CHANGES: readonly (keyof Actions)[] = [
  'setMode',
  'changeSettings',
  'restoreStandardCp',
  'openRun',
  'undo',
  'redo',
  'reseed',
  'setScenarioField',
  'setTraffic',
];

/** The names of all actions that change the run. */
export const RUN_CHANGING_ACTIONS: ReadonlySet<string> = new Set([
  ...INTERVENING,
  ...OTHER_CHANGES,
]);

/**
 * Wraps `actions` so that, while the run is locked, an action that would change the run shows a
 * notice instead.
 */
export function withLockGuard({ store, session }: Parts, actions: Actions): Actions {
  const isLocked = (name: string): boolean => {
    const state = store.getState();
    const answersPrompt = INTERVENING.has(name) && isActionAwaited(state);
    return state.lock !== 'none' || (isInputLocked(state) && !answersPrompt);
  };
  const refuse = () => session.showNotice({ key: 'locked', parameters: {} });
  const guard = ([name, action]: [string, (...args: unknown[]) => unknown]) => [
    name,
    RUN_CHANGING_ACTIONS.has(name)
      ? (...args: unknown[]) => (isLocked(name) ? refuse() : action(...args))
      : action,
  ];
  return Object.fromEntries(Object.entries(actions).map(guard)) as Actions;
}
