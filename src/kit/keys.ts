import type { StoreApi } from 'zustand/vanilla';
import type { Screen } from './screen.ts';

/** Overrides single-key shortcuts. Returns a function that removes the overrides. */
export function takeKeys(screen: StoreApi<Screen>, taken: Screen['keys']): () => void {
  screen.setState(({ keys }) => ({ keys: { ...keys, ...taken } }));
  return () =>
    screen.setState(({ keys }) => ({
      keys: Object.fromEntries(Object.entries(keys).filter(([key, act]) => act !== taken[key])),
    }));
}
