import { useCallback, useMemo, useSyncExternalStore } from 'react';
import { BREAKPOINTS } from './breakpoints.ts';

/** True while the window matches the named media query?. Re-renders whenever that changes. */
export function useBreakpoint(name: keyof typeof BREAKPOINTS): boolean {
  const query = useMemo(
    () => (typeof matchMedia === 'undefined' ? null : matchMedia(BREAKPOINTS[name])),
    [name],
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
