import { useCallback, useSyncExternalStore } from 'react';
import { BREAKPOINTS } from './breakpoints.ts';

/** True while the window matches the named media query. Re-renders whenever that changes. */
export function useBreakpoint(name: keyof typeof BREAKPOINTS): boolean {
  const subscribe = useCallback(
    (changed: () => void) => {
      const query = matchMedia(BREAKPOINTS[name]);
      query.addEventListener('change', changed);
      return () => query.removeEventListener('change', changed);
    },
    [name],
  );
  const matches = () => matchMedia(BREAKPOINTS[name]).matches;
  // The server snapshot is `false`: the page is prerendered at build time, without a window.
  return useSyncExternalStore(subscribe, matches, () => false);
}
