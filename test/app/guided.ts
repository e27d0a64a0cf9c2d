import type { GuidedState } from '../../src/app/player/script.ts';
import type { State } from '../../src/app/state/state.ts';
import { openingScript } from '../../src/playground/opening/script.ts';
import { guidedStateAtStep } from '../../src/app/player/guided.ts';

export const stepIdOf = ({ guided }: State): string | null => guided?.step.id ?? null;

/** The opening on entering the first step with this id. */
export function openingAt(id: string): GuidedState {
  const script = openingScript(1);
  return guidedStateAtStep(
    script,
    script.steps.findIndex((step) => step.id === id),
  );
}

/** A lesson that hides nothing. */
export const ANY_LESSON = guidedStateAtStep(
  { kind: 'lesson', id: 'any', inputMode: 'free', steps: [{ id: 'any' }] },
  0,
);
