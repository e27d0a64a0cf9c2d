import { useShallow } from 'zustand/shallow';
import { currentMode } from '../../app/run/main-service.ts';
import type { DashboardMessages } from './text/en.ts';
import { metricsOf } from '../../worker/shared/metrics.ts';
import { useApp, useMessages } from '../kit/context.ts';
import type { MeteredRun } from '../wording/meters.ts';

/** The scenario, metrics and text that the dashboard displays. */
export type DashboardData = MeteredRun;

export interface DashboardViewProps {
  readonly view: DashboardData;
}

/**
 * Returns the scenario, metrics and text that the dashboard displays. During a replay, the metrics
 * are those of the part that has been replayed so far.
 */
export function useDashboardData(text: DashboardMessages): DashboardData {
  const [scenario, metrics, mode] = useApp(
    useShallow((state) => [
      (state.replayProgress ?? state).scenario,
      state.replayProgress?.metrics ?? metricsOf(state.summary),
      currentMode(state),
    ]),
  );
  return { words: useMessages(), text, scenario, metrics, mode };
}
