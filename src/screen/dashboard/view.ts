import { scaleLinear } from 'd3';
import type { ScaleLinear } from 'd3';
import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { SECOND } from '../../engine/internal.ts';
import type { Micros, Mode, Scenario } from '../../engine/internal.ts';
import type { DashboardMessages } from '../../i18n/dashboard/en.ts';
import { currentMode, isVoted } from '../../app/run/main-service.ts';
import { metricsOf, outcomesIn } from '../../worker/shared/metrics.ts';
import type { Metrics, ShownOutcomes } from '../../worker/shared/metrics.ts';
import { useApp } from '../../kit/context.ts';
import { useModeName } from '../../views/choices/controls.ts';
import { shadedStretches } from '../../wording/chart-series.ts';

/** Minimum span of the time axis, so that a new run fills the charts from the left. */
const LEAST_SPAN: Micros = 10 * SECOND;
/** How far the displayed run and the other mode may drift apart in playback time and still count as in sync. */
const LAG_ALLOWED: Micros = 1.5 * SECOND;

export interface WindowOutcomes {
  readonly metrics: Metrics;
  /** The counts in the window that the user has chosen. */
  readonly outcomes: ShownOutcomes;
}

export interface DashboardView extends WindowOutcomes {
  readonly text: DashboardMessages;
  readonly scenario: Scenario;
  /** Set if other runs have the same rows on screen. */
  readonly runName?: string;
  /** True on a phone, where all sides share one chart and time is dragged on the charts. */
  readonly isScrubbed?: boolean;
  /** True under a consensus mode, where even a CRDT's writes are applied in one order. */
  readonly isTotallyOrdered: boolean;
  /** The same run under the other mode. While it lags behind playback, its figures are out of date. */
  readonly otherMode:
    | (WindowOutcomes & { readonly mode: Mode; readonly name: string; readonly isBehind: boolean })
    | null;
  /** Maps simulated time to percent of a chart's width. Shared by all charts. */
  readonly x: ScaleLinear<number, number>;
  /** What is shaded, in percent of a chart's width. */
  readonly bands: readonly { readonly from: number; readonly to: number }[];
}

export interface ViewProps {
  readonly view: DashboardView;
}

export const rowName = ({ runName }: DashboardView, term: string): string =>
  runName === undefined ? term : `${term}: ${runName}`;

export function useView(text: DashboardMessages, hasOtherMode: boolean): DashboardView {
  const [scenario, metrics, other, playedUntil, speed, isTotallyOrdered, isWholeRun] = useApp(
    useShallow((state) => [
      (state.replayProgress ?? state).scenario,
      state.replayProgress?.metrics ?? metricsOf(state.summary),
      hasOtherMode &&
      state.showOtherMode &&
      !state.replayProgress &&
      state.summary.outcomes.window.kind !== 'run'
        ? state.otherMode
        : null,
      state.playedUntil,
      state.speed.multiplier,
      isVoted(currentMode(state)),
      state.showWholeRun,
    ]),
  );
  const name = useModeName(other?.mode) ?? '';
  return useMemo(() => {
    const counted = (of: Metrics): WindowOutcomes => ({
      metrics: of,
      outcomes: outcomesIn(of, isWholeRun),
    });
    const { kind, since } = metrics.outcomes.window;
    const lead = other ? (other.metrics.time - metrics.time) / Math.max(1, speed) : 0;
    const isBehind = lead < -LAG_ALLOWED || other?.metrics.outcomes.window.since !== since;
    // Traffic begins after a second, which would be a gap at the left of every chart.
    const start =
      (metrics.series[0]?.at ?? 0) >= SECOND && (kind === 'run' || since >= SECOND) ? SECOND : 0;
    const x = scaleLinear([start, Math.max(LEAST_SPAN, playedUntil, metrics.time)], [0, 100]).clamp(
      true,
    );
    return {
      text,
      scenario,
      ...counted(metrics),
      isTotallyOrdered,
      otherMode:
        other && lead <= LAG_ALLOWED
          ? { mode: other.mode, name, ...counted(other.metrics), isBehind }
          : null,
      x,
      bands: shadedStretches(metrics).map((one) => ({
        from: x(one.since),
        to: x(one.until ?? metrics.time),
      })),
    };
  }, [text, scenario, metrics, other, playedUntil, speed, isTotallyOrdered, isWholeRun, name]);
}
