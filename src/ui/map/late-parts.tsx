/** Parts of the map that the first second does without. */
import { useEffect, useState } from 'react';
import type { ComponentProps } from 'react';
import { late } from '../../store/page/late.ts';
import type { Late } from '../../store/page/late.ts';

/** What opens on the map comes with the first touch, or with what is opened. */
export const opened = late(() => import('./opened.tsx'));
const ghost = late(() => import('./map-ghost.tsx'));
export const drawnPlates = late(() => import('./plates.ts'));
/** Where plates stand on a closer look. */
export const closerPlates = late(() => import('../../view/zoomed-plates.ts'));

/** One that could not be fetched is tried again when something else is wanted of it. */
export function useFile<T>(file: Late<T>, wanted: unknown, onMissing?: () => void): T | null {
  const [here, setHere] = useState(file.now);
  useEffect(() => {
    if (wanted && !here) file.load().then(setHere, () => onMissing?.());
  }, [file, wanted, here, onMissing]);
  // Whoever else fetched it meanwhile spares the render without it.
  return here ?? file.now();
}

type OpenedProps = ComponentProps<Awaited<ReturnType<typeof opened.load>>['Opened']>;

export function LateOpened(props: OpenedProps) {
  const { picked, focused, model } = props;
  const file = useFile(
    opened,
    picked ?? (focused !== null || model.signs.some(({ copies }) => copies)),
  );
  return file && <file.Opened {...props} />;
}

type GhostProps = ComponentProps<Awaited<ReturnType<typeof ghost.load>>['MapGhost']>;

export function LateGhost(props: GhostProps) {
  const file = useFile(ghost, true);
  return file && <file.MapGhost {...props} />;
}
