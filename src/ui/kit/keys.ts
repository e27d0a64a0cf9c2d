import type { StoreApi } from 'zustand/vanilla';
import type { Screen } from './screen.ts';

/** Overrides single-key shortcuts. Returns a function that removes the overrides. */
export function overrideShortcuts(
  screen: StoreApi<Screen>,
  taken: Screen['keyHandlers'],
): () => void {
  screen.setState(({ keyHandlers }) => ({ keyHandlers: { ...keyHandlers, ...taken } }));
  return () =>
    screen.setState(({ keyHandlers }) => ({
      keyHandlers: Object.fromEntries(
        Object.entries(keyHandlers).filter(([key, act]) => act !== taken[key]),
      ),
    }));
}
