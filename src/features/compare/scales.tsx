/**
 * The scales shared by the side-by-side bar charts. They have their own React context, so that a change of scale does
 * not re-render the maps.
 */
import { createContext, useMemo } from 'react';
import type { ReactNode } from 'react';
import { useAcrossRuns } from '../../views/compare/compared-apps.ts';
import { countScale, latencyScale } from './comparison.ts';

export const Scales = createContext({ count: 1, latency: 1 });

export function CommonScales({ children }: { readonly children: ReactNode }) {
  const count = useAcrossRuns((apps) => countScale(apps.map(({ store }) => store.getState())));
  const latency = useAcrossRuns((apps) => latencyScale(apps.map(({ store }) => store.getState())));
  const scales = useMemo(() => ({ count, latency }), [count, latency]);
  return <Scales value={scales}>{children}</Scales>;
}
