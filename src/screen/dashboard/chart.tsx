/**
 * A dashboard chart on the shared time axis. Its coordinates are percentages, so it stretches to any size without being
 * measured.
 */
import { scaleLinear } from 'd3';
import type { MouseEvent } from 'react';
import { count } from '../../i18n/format.ts';
import { useShell } from '../../kit/context.ts';
import { trendText } from '../../wording/chart-trend.ts';
import type { ChartPoint } from '../../wording/chart-series.ts';
import { Chart, type Series } from '../../kit/chart/chart.tsx';
import { ChartSlider } from './chart-slider.tsx';
import type { WindowOutcomes, ViewProps } from './view.ts';

type PointsOf = (run: WindowOutcomes) => readonly ChartPoint[];

export interface ChartLine {
  readonly colour: string;
  readonly pointsOf: PointsOf;
  /** Set if the chart has a line for each side. */
  readonly name?: string | undefined;
}

interface ChartProps extends ViewProps {
  readonly label: string;
  readonly lines: readonly [ChartLine, ...ChartLine[]];
  /** The top of the scale, unless a line goes higher. */
  readonly minScaleTop: number;
  readonly isStepped?: boolean;
  /** Words a value for the chart's name. By default it is a count. */
  readonly valueText?: (value: number) => string;
  /** For a count of anomalies: its line before the window. The ends of both lines are then labelled. */
  readonly earlierPointsOf?: PointsOf | undefined;
  /** Of the charts that time is dragged on, the first is the keyboard's slider. */
  readonly isFirst?: boolean;
}

/** The distance between lines of equal value, as a share of the scale, so that none hides another. */
const LINE_GAP = 0.07;

export function RowChart({ view, lines, earlierPointsOf, ...props }: ChartProps) {
  const { x, metrics, otherMode } = view;
  const { app, words } = useShell();
  const { store, actions } = app;
  const drawn = lines.map(({ colour, pointsOf }) => ({
    colour,
    own: pointsOf(view),
    dashed: otherMode ? pointsOf(otherMode) : [],
  }));
  const { colour, own } = drawn[0]!;
  const [earlier, dashedEarlier] = [view, otherMode].map((run) =>
    run ? earlierPointsOf?.(run) : undefined,
  );
  const max = [...drawn.flatMap((one) => [one.own, one.dashed]), earlier ?? [], dashedEarlier ?? []]
    .flat()
    .reduce((most, { value }) => Math.max(most, value), props.minScaleTop);
  const y = scaleLinear([-(lines.length - 1) * LINE_GAP * max, max], [100, 0]);
  const lowered = (points: readonly ChartPoint[], index: number) =>
    points.map(({ at, value }) => ({ at, value: value - index * LINE_GAP * max }));
  const series: Series[] = [
    ...(dashedEarlier?.length ? [{ points: dashedEarlier, lineStyle: 'other' }] : []),
    ...(otherMode
      ? drawn.map((one, index) => ({ points: lowered(one.dashed, index), lineStyle: 'other' }))
      : []),
    ...(earlier?.length ? [{ points: earlier, colour: 'var(--ink2)' }] : []),
    ...drawn.map((one, index): Series => {
      const points = lowered(one.own, index);
      return { points, colour: one.colour, marker: 'dot', markedPoints: points.slice(-1) };
    }),
  ];
  const trends = drawn.map(({ own: points }, index) =>
    trendText(view.text, points, props.valueText ?? count, lines[index]!.name),
  );
  const label = `${props.label}. ${trends.join(' ')}`.trim();
  const seek = ({ clientX, currentTarget }: MouseEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    actions.seekAndPause(
      Math.min(store.getState().playedUntil, x.invert(((clientX - left) / width) * 100)),
    );
  };
  return (
    <div className="live-plot" style={{ color: colour }}>
      {/* Click-to-seek needs no key handler: keyboard users seek with the time slider. */}
      {/* oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions, jsx-a11y/prefer-tag-over-role */}
      <div className="live-chart" role="img" aria-label={label} onClick={seek}>
        <Chart
          width={100}
          height={100}
          x={{ scale: x }}
          y={{ scale: y }}
          series={series}
          isStepped={props.isStepped}
          isStretched
        >
          {view.bands.map(({ from, to }, index) => (
            <g key={index} className="live-band">
              <rect x={from} width={to - from} height={100} />
              <path d={`M${from},0V100`} />
            </g>
          ))}
          <path className="live-now" d={`M${x(metrics.time)},100H0`} />
        </Chart>
        {[earlier, earlier && own].map((line, index) => {
          const end = line?.at(-1);
          if (!end?.value) return null;
          const place = { right: `${100 - x(end.at)}%`, top: `${y(end.value)}%` };
          return (
            <b
              key={index}
              className="live-end"
              data-earlier={line === earlier || undefined}
              data-count={count(end.value)}
              data-named={words.outcomes.count.anomalies({ count: end.value })}
              style={place}
            />
          );
        })}
      </div>
      {view.isScrubbed && <ChartSlider x={x} isDuplicate={!props.isFirst} />}
    </div>
  );
}
