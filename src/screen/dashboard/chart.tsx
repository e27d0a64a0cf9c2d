/**
 * A dashboard chart on the shared time axis. Its coordinates are percentages, so it stretches to any size without being
 * measured. Labels stand beside it, so that they are not stretched too.
 */
import { scaleLinear } from 'd3';
import type { CSSProperties, MouseEvent, ReactNode } from 'react';
import { useShell } from '../../kit/context.ts';
import type { ChartPoint } from '../../wording/chart-series.ts';
import { Chart, type Series } from '../../kit/chart/chart.tsx';
import type { WindowOutcomes, DashboardView, ViewProps } from './view.ts';

/** A longer name of the other mode does not fit beside a chart. A dash stands for it. */
const LONGEST_NAME = 3;

interface ChartProps extends ViewProps {
  readonly label: string;
  readonly colour: string;
  /** The top of the scale, unless a line goes higher. */
  readonly minScaleTop: number;
  readonly isStepped?: boolean;
  readonly pointsOf: (run: WindowOutcomes) => readonly ChartPoint[];
  /** How things are now, if the window's figure does not say. It then labels the solid line. */
  readonly currentLabel?: string | null;
  /** Labels the solid line otherwise. */
  readonly endLabel?: ReactNode;
  readonly figureOf: FigureOf;
}

/** A run's figure for the window, which labels the other mode's line. */
type FigureOf = (run: WindowOutcomes) => string | null;

function otherLabel({ otherMode }: DashboardView, figureOf: FigureOf, className: string) {
  const figure = otherMode && !otherMode.isBehind ? figureOf(otherMode) : null;
  return otherMode && otherMode.name.length <= LONGEST_NAME
    ? { className, text: figure && `${otherMode.name} ${figure}` }
    : { className: `${className} live-dashed`, text: figure };
}

/** The other mode's figure beside this run's. Next to a chart's "now" it would invite a comparison of different times. */
export function OtherFigure({ view, figureOf }: ViewProps & { readonly figureOf: FigureOf }) {
  const { className, text } = otherLabel(view, figureOf, 'live-versus');
  return (
    text && (
      <>
        {' '}
        <span className={className}>{text}</span>
      </>
    )
  );
}

export function RowChart({ view, colour, pointsOf, figureOf, currentLabel, ...props }: ChartProps) {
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
    { points: own, isFilled: true, marker: 'dot', markedPoints: own.slice(-1) },
  ];
  const seek = ({ clientX, currentTarget }: MouseEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    actions.seekAndPause(
      Math.min(store.getState().playedUntil, x.invert(((clientX - left) / width) * 100)),
    );
  };
  const { kind, since, until } = view.outcomes.window;
  const theirs = otherLabel(view, figureOf, 'live-other');
  const ends = [
    {
      className: 'live-end',
      text: currentLabel ? `${view.text.axis.now} ${currentLabel}` : props.endLabel,
      points: own,
    },
    { ...theirs, points: dashed },
  ]
    .flatMap(({ points, ...end }) => (end.text ? { ...end, at: y(points.at(-1)?.value ?? 0) } : []))
    .toSorted((a, b) => a.at - b.at);
  return (
    <div className="live-plot" data-now={currentLabel ? '' : undefined} style={{ color: colour }}>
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
      <p className="live-ends">
        {ends.map(({ className, text, at }, index) => (
          <span
            key={className}
            className={className}
            style={
              {
                '--at': at / 100,
                '--index': currentLabel ? 0 : index,
                '--count': currentLabel ? 1 : ends.length,
              } as CSSProperties
            }
          >
            {text}
          </span>
        ))}
      </p>
    </div>
  );
}
