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
  // The first frame is rendered during the build, where there is no window.
  return useSyncExternalStore(subscribe, matches, () => false);
}
