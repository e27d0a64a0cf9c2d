import { useCallback, useMemo, useSyncExternalStore } from 'react';
import { createStore, useStore } from 'zustand';
import { BREAKPOINTS } from './breakpoints.ts';

/**
 * A store that holds the window to use for evaluating media queries. Normally `view` is null, and
 * the real window is used. While the page is laid out for printing slides, `view` is a window that
 * has the size of a slide.
 */
export const layoutWindowStore = createStore<{ readonly view: Window | null }>(() => ({
  view: null,
}));

/**
 * Returns whether the window matches the named media query, and re-renders whenever that changes.
 */
export function useBreakpoint(name: keyof typeof BREAKPOINTS): boolean {
  const { view } = useStore(layoutWindowStore);
  const query = useMemo(
    () =>
      typeof matchMedia === 'undefined' ? null : (view ?? globalThis).matchMedia(BREAKPOINTS[name]),
    [name, view],
  );
  const subscribe = useCallback(
    (changed: () => void) => {
      query?.addEventListener('change', changed);
      return () => query?.removeEventListener('change', changed);
    },
    [query],
  );
  const matches = () => query?.matches ?? false;
  // The server snapshot is `false`: the page is prerendered at build time, without a window.
  return useSyncExternalStore(subscribe, matches, () => false);
}
