/**
 * The scales shared by the side-by-side bar charts. They have their own React context, so that a change of scale does
 * not re-render the maps.
 */
import { createContext, useMemo } from 'react';
import type { ReactNode } from 'react';
import { useEverySystem } from '../../kit/systems.ts';
import { countScale, latencyScale } from './comparison.ts';

export const Scales = createContext({ count: 1, latency: 1 });

export function CommonScales({ children }: { readonly children: ReactNode }) {
  const count = useEverySystem((apps) => countScale(apps.map(({ store }) => store.getState())));
  const latency = useEverySystem((apps) => latencyScale(apps.map(({ store }) => store.getState())));
  const scales = useMemo(() => ({ count, latency }), [count, latency]);
  return <Scales value={scales}>{children}</Scales>;
}
