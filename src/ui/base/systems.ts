/** Every system on screen: the page's own, and those shown beside it. */
import { useCallback, useMemo, useSyncExternalStore } from 'react';
import type { App } from '../../store/state/app.ts';
import { useApp, useShell } from './context.ts';

export function useSystems(): readonly App[] {
  const shell = useShell();
  const app = shell.page ?? shell.app;
  const lanes = useApp((state) => state.lanes);
  // The runs beside change with the list that the page knows of.
  return useMemo(() => [app, ...(lanes.length > 0 ? app.lanes() : [])], [app, lanes]);
}

/** What is asked of all of them, whenever one changes; the answer must be a stable value. */
export function useEverySystem<T>(ask: (apps: readonly App[]) => T): T {
  const apps = useSystems();
  const subscribe = useCallback(
    (hear: () => void) => {
      const stops = apps.map(({ store }) => store.subscribe(hear));
      return () => stops.forEach((stop) => stop());
    },
    [apps],
  );
  return useSyncExternalStore(subscribe, () => ask(apps));
}
