import { useShallow } from 'zustand/shallow';
import type { DashboardMessages } from '../../i18n/dashboard/en.ts';
import { metricsOf } from '../../worker/shared/metrics.ts';
import type { Metrics } from '../../worker/shared/metrics.ts';
import { useApp, useMessages } from '../../kit/context.ts';
import type { LiveWording } from '../../wording/live.ts';

export interface DashboardView extends LiveWording {
  readonly metrics: Metrics;
  /** Set if the same figures stand elsewhere on screen too. */
  readonly runName?: string | undefined;
}

export interface ViewProps {
  readonly view: DashboardView;
}

export const rowName = ({ runName }: DashboardView, term: string): string =>
  runName === undefined ? term : `${term}: ${runName}`;

/** While a run is replayed, the panel shows how far it has come. */
export function useView(text: DashboardMessages, runName?: string): DashboardView {
  const [scenario, metrics] = useApp(
    useShallow((state) => [
      (state.replayProgress ?? state).scenario,
      state.replayProgress?.metrics ?? metricsOf(state.summary),
    ]),
  );
  return { words: useMessages(), text, scenario, metrics, runName };
}
