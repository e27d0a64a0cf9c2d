/** The frame on screen while paused, or null while playing. */
import { useSyncExternalStore } from 'react';
import type { Frame } from '../../../store/state/app.ts';
import { useApp, useShell } from '../../base/context.ts';

export function usePausedFrame(): Frame | null {
  const { app } = useShell();
  const playing = useApp((state) => state.playing);
  return useSyncExternalStore(app.onFrame, () => (playing ? null : app.frame()));
}
