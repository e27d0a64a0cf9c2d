import { useShallow } from 'zustand/shallow';
import { useApp } from '../../../ui/kit/context.ts';

/**
 * Returns the map colour of each side of the partition in the current time window, keyed by the
 * side's id.
 */
export const useSideColours = (): Readonly<Record<number, string>> =>
  useApp(
    useShallow(({ summary }) =>
      Object.fromEntries(
        summary.outcomes.sides.map(({ id, sideColour }) => [id, `var(--group-${sideColour})`]),
      ),
    ),
  );
