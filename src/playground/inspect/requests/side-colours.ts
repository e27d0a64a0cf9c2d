import { useShallow } from 'zustand/shallow';
import { useApp } from '../../../ui/kit/context.ts';

/**
 * Returns the colour that the map uses for each side of the partition, keyed by side id. The sides
 * are those of the current time window.
 */
export const useSideColours = (): Readonly<Record<number, string>> =>
  useApp(
    useShallow(({ summary }) =>
      Object.fromEntries(
        summary.outcomes.sides.map(({ id, sideColour }) => [id, `var(--group-${sideColour})`]),
      ),
    ),
  );
