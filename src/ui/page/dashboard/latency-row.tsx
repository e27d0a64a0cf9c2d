/** Latency of successful writes: p50 and p99 over the whole run, and a chart of p50 per second. */
import type { Micros } from '../../../engine/index.ts';
import type { RunSummary } from '../../../store/state/state.ts';
import { shortTime } from '../../../i18n/format.ts';
import { latencyPoints, recentSeconds } from '../../text/chart-series.ts';
import { COUNTS_BELOW, sumAvailability } from '../../text/figures.ts';
import { DashboardChart, greatest } from './chart.tsx';
import type { DashboardCurve } from './chart.tsx';
import { DashboardFigure, OTHER_COLOUR, OtherFigure, DashboardRow } from './parts.tsx';
import type { DashboardView } from './view.ts';

const LEAST_MAX: Micros = 10_000;

const slowerThan =
  (least: Micros) =>
  ({ operations }: RunSummary) =>
    operations.filter(
      ({ outcome, op, invokedAt, finishedAt }) =>
        outcome === 'ok' && op.f !== 'read' && finishedAt - invokedAt >= least,
    );

export function LatencyRow({ view }: { readonly view: DashboardView }) {
  const { metrics, other } = view;
  const { latency: text } = view.says;
  const { p50, p99 } = metrics.writeLatency;
  // Detect separately that writes have stopped succeeding, since whole-run quantiles would hide it.
  const recent = recentSeconds(metrics);
  const isBusy = sumAvailability(recent.flatMap(({ requests }) => requests)).closed >= COUNTS_BELOW;
  const isPast = p50 !== null && isBusy && recent.every(({ writeP50 }) => writeP50 === null);
  const { answered, closed } = sumAvailability(metrics.byPlace);
  const otherP50 = other?.metrics.writeLatency.p50 ?? null;
  const curves: DashboardCurve[] = [
    { points: latencyPoints(metrics), colour: 'var(--led-number)' },
  ];
  if (other)
    curves.push({ points: latencyPoints(other.metrics), colour: OTHER_COLOUR, style: 'other' });
  // Add 30% headroom, so that the line stays below the axis label at the top.
  const max = Math.max(LEAST_MAX, 1.3 * greatest(...curves.map(({ points }) => points)));
  const chart = (
    <DashboardChart view={view} label={text.chart} curves={curves} max={max} topLabel={shortTime} />
  );
  return (
    <DashboardRow
      name="latency"
      term={text.term}
      gloss={isPast ? text.noRecentWrites : text.gloss}
      chart={chart}
    >
      <div className="live-latencies">
        {p50 === null || p99 === null ? (
          <p>{answered < closed ? text.noneInTime : text.noWrites}</p>
        ) : (
          <>
            <DashboardFigure
              view={view}
              className="live-main"
              {...(isPast && { grade: 'none' })}
              behind={slowerThan(p50)}
            >
              {shortTime(p50)} <small>{text.p50}</small>
            </DashboardFigure>
            <DashboardFigure view={view} className="live-count" behind={slowerThan(p99)}>
              {text.p99} {shortTime(p99)}
            </DashboardFigure>
          </>
        )}
      </div>
      <OtherFigure view={view} text={otherP50 === null ? null : shortTime(otherP50)} />
    </DashboardRow>
  );
}
