/** The shared scales of the side-by-side bar charts. A separate React context keeps changes from re-rendering maps. */
import { createContext, useMemo } from 'react';
import type { ReactNode } from 'react';
import { useEverySystem } from '../../base/systems.ts';
import { countScale, latencyScale } from './comparison.ts';

export const Scales = createContext({ count: 1, latency: 1 });

export function CommonScales({ children }: { readonly children: ReactNode }) {
  const count = useEverySystem((apps) => countScale(apps.map(({ store }) => store.getState())));
  const latency = useEverySystem((apps) => latencyScale(apps.map(({ store }) => store.getState())));
  const scales = useMemo(() => ({ count, latency }), [count, latency]);
  return <Scales value={scales}>{children}</Scales>;
}
