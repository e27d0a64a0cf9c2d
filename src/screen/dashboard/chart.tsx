/**
 * A dashboard chart on the shared time axis. Its coordinates are percentages, so it stretches to any size without being
 * measured.
 */
import { scaleLinear } from 'd3';
import type { MouseEvent } from 'react';
import { useShell } from '../../kit/context.ts';
import type { ChartPoint } from '../../wording/chart-series.ts';
import { Chart, type Series } from '../../kit/chart/chart.tsx';
import type { WindowOutcomes, ViewProps } from './view.ts';

interface ChartProps extends ViewProps {
  readonly label: string;
  readonly colour: string;
  /** The top of the scale, unless a line goes higher. */
  readonly minScaleTop: number;
  readonly isStepped?: boolean;
  readonly pointsOf: (run: WindowOutcomes) => readonly ChartPoint[];
}

export function RowChart({ view, colour, pointsOf, ...props }: ChartProps) {
  const { x, metrics, otherMode } = view;
  const { store, actions } = useShell().app;
  const [own, dashed] = [pointsOf(view), otherMode ? pointsOf(otherMode) : []];
  const max = [...own, ...dashed].reduce(
    (most, { value }) => Math.max(most, value),
    props.minScaleTop,
  );
  const y = scaleLinear([0, max], [100, 0]);
  const series: Series[] = [
    ...(otherMode ? [{ points: dashed, lineStyle: 'other' }] : []),
    { points: own, marker: 'dot', markedPoints: own.slice(-1) },
  ];
  const seek = ({ clientX, currentTarget }: MouseEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    actions.seekAndPause(
      Math.min(store.getState().playedUntil, x.invert(((clientX - left) / width) * 100)),
    );
  };
  const { kind, since, until } = view.outcomes.window;
  return (
    <div className="live-plot" style={{ color: colour }}>
      {/* Click-to-seek needs no key handler: keyboard users seek with the bottom bar's slider. */}
      {/* oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions, jsx-a11y/prefer-tag-over-role */}
      <div className="live-chart" role="img" aria-label={props.label} onClick={seek}>
        <Chart
          width={100}
          height={100}
          x={{ scale: x }}
          y={{ scale: y }}
          series={series}
          isStepped={props.isStepped}
          isStretched
        >
          {kind !== 'run' && (
            <g className="live-band">
              <rect
                x={x(since)}
                width={Math.max(0, x(until ?? metrics.time) - x(since))}
                height={100}
              />
              <path d={`M${x(since)},0V100`} />
            </g>
          )}
          <path className="live-now" d={`M${x(metrics.time)},100H0`} />
        </Chart>
      </div>
    </div>
  );
}
