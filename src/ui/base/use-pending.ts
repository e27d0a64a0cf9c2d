import { useShallow } from 'zustand/shallow';
import { useApp } from './context.ts';
import { useReadings } from './system.ts';

/** Counts payments pending `now` and `ever`, with the scoreboard's own queries so that the two agree. */
export function usePending(): { readonly now: number; readonly ever: number } {
  const service = useApp(
    useShallow(({ slice }) => [...new Set(slice.flows?.links.map(({ caller }) => caller))]),
  );
  const values = useReadings(['now', 'ever'], {
    now: { measure: 'pending', service, unit: 'count' },
    ever: { measure: 'requests', service, operation: 'write', outcome: 'unknown', unit: 'count' },
  });
  return { now: values?.['now'] ?? 0, ever: values?.['ever'] ?? 0 };
}
