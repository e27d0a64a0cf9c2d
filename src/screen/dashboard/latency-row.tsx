import type { Micros } from '../../engine/index.ts';
import { shortTime } from '../../i18n/format.ts';
import { latencyPoints, recentSeconds } from '../../wording/chart-series.ts';
import { LEAST_FOR_P99 } from '../../wording/figures.ts';
import { hasStretchedDelays } from '../../wording/map-choice.ts';
import { OtherFigure, RowChart } from './chart.tsx';
import { Figure, RowHeading } from './parts.tsx';
import type { WindowOutcomes, ViewProps } from './view.ts';

const LEAST_MAX: Micros = 10_000;

const figureOf = ({ outcomes: { latency } }: WindowOutcomes): string | null =>
  latency.p50 === null ? null : shortTime(latency.p50);

export function LatencyRow({ view }: ViewProps) {
  const { latency: text } = view.text;
  const { count, p50, p99 } = view.outcomes.latency;
  const now = view.isPastWindow ? (recentSeconds(view.metrics).at(-1)?.p50 ?? null) : null;
  return (
    <section className="live-row" data-row="latency" aria-label={text.term}>
      <div className="live-figures">
        <RowHeading glossaryTerm={text.term} gloss={text.gloss} />
        {p50 === null || p99 === null ? (
          <p className="live-none">{text.noAnswers}</p>
        ) : (
          <Figure view={view} className="live-main" requestFilter={{ figure: 'latency' }}>
            {shortTime(p50)}
            {count >= LEAST_FOR_P99 && (
              <small>
                {' '}
                {text.p99} {shortTime(p99)}
              </small>
            )}
            {now !== null && (
              <OtherFigure
                view={view}
                figureOf={(run) => figureOf(run) && `${text.p50} ${figureOf(run)}`}
              />
            )}
          </Figure>
        )}
        {p50 !== null && hasStretchedDelays(view.scenario) && (
          <p className="live-stretched">{text.stretched}</p>
        )}
      </div>
      <RowChart
        view={view}
        label={text.chart}
        colour="var(--ink2)"
        minScaleTop={LEAST_MAX}
        pointsOf={({ metrics, outcomes }) => latencyPoints(metrics, outcomes)}
        currentLabel={now === null ? null : shortTime(now)}
        figureOf={figureOf}
      />
    </section>
  );
}
