/**
 * Lets a presenter operate a dial (an interactive figure with sliders) with a presentation remote.
 * A remote cannot drag, so Next and Back move the slider through fixed positions, called stops.
 */
import type { State, StoreAndActions } from '../state/state.ts';
import type { ScriptStep } from './script.ts';

/** Moves the dial's slider to the stop with index `dialStop`. */
export const setDialStop = ({ store }: Pick<StoreAndActions, 'store'>, dialStop: number): void =>
  store.setState(({ guided }) => ({ guided: guided && { ...guided, dialStop } }));

/**
 * Moves the slider to its next or previous stop. Returns false if there is no further stop in that
 * direction, or the app is not in presenter view.
 */
export function moveToAdjacentDialStop(
  app: Pick<StoreAndActions, 'store'>,
  direction: 1 | -1,
): boolean {
  const { guided, isPresenterPaced } = app.store.getState();
  const next = (guided?.dialStop ?? 0) + direction;
  if (!isPresenterPaced || next < 0 || next >= (guided?.step.dialStops ?? 0)) return false;
  setDialStop(app, next);
  return true;
}

/**
 * Returns the slider's stop on entering a step: the last stop if a presenter is going backwards
 * through the script, and otherwise the first.
 */
export const initialDialStop = (
  { isPresenterPaced }: State,
  step: ScriptStep,
  direction: 1 | -1,
): number => (isPresenterPaced && direction < 0 ? (step.dialStops ?? 1) - 1 : 0);
