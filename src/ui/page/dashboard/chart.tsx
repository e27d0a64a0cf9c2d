/**
 * A dashboard chart on the shared time axis. Its coordinates are percentages, so it stretches to any size without being
 * measured. Labels are overlaid separately, so that they are not stretched too.
 */
import { area, curveLinear, curveStepAfter, line, scaleLinear } from 'd3';
import type { ScaleLinear } from 'd3';
import type { MouseEvent, ReactNode } from 'react';
import { useActions, useApp } from '../../base/context.ts';
import type { ChartPoint } from '../../text/chart-series.ts';
import type { DashboardView } from './view.ts';

export interface DashboardCurve {
  readonly points: readonly ChartPoint[];
  readonly colour: string;
  /** `other` is a dashed line for the run in another mode. `wide` stays visible beneath an overlapping line. */
  readonly style?: 'other' | 'wide';
  /** Draws the curve as a step function, filled underneath unless `style` is 'other'. */
  readonly steps?: boolean;
  readonly label?: string;
}

/** The y positions of the chart's zero and top lines, in percent from the top. They are inset to fit the stroke. */
const RANGE = [95, 7];

export const greatest = (...lists: readonly (readonly ChartPoint[])[]): number =>
  lists.flat().reduce((most, { value }) => Math.max(most, value), 0);

export function DashboardChart(props: {
  readonly view: DashboardView;
  readonly label: string;
  readonly curves: readonly DashboardCurve[];
  /** The y axis maximum, before rounding up. */
  readonly max: number;
  /** Formats the y axis maximum. Pass null to hide the scale when nothing has been measured. */
  readonly topLabel: ((value: number) => string) | null;
}) {
  const { view, curves } = props;
  const { x, metrics } = view;
  const { look } = useActions();
  const frontier = useApp((state) => state.frontier);
  const y = scaleLinear([0, props.max], RANGE).nice(4);
  const seek = ({ clientX, currentTarget }: MouseEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    look(Math.min(frontier, Math.max(0, x.invert(((clientX - left) / width) * 100))));
  };
  const now = x(metrics.time);
  return (
    // Click-to-seek needs no key handler: keyboard users seek with the bottom bar's slider.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions, jsx-a11y/prefer-tag-over-role
    <div className="live-chart" role="img" aria-label={props.label} onClick={seek}>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true" focusable="false">
        {metrics.periods.map(
          ({ since, until, sides }, index) =>
            sides.length > 1 && (
              <rect
                key={index}
                className="live-band"
                x={x(since)}
                width={x(until ?? metrics.time) - x(since)}
                height={100}
              />
            ),
        )}
        <path className="live-grid" d={RANGE.map((height) => `M0,${height}H100`).join('')} />
        {curves.map((curve, index) => (
          <Path key={index} curve={curve} x={x} y={y} />
        ))}
        <path className="live-now" d={`M${now},0V100`} />
      </svg>
      {/* Written as a range, so that the top of the scale is not mistaken for a measurement. */}
      {props.topLabel && <span className="live-top">0–{props.topLabel(y.domain()[1]!)}</span>}
      {endLabels(curves, y, now)}
    </div>
  );
}

function Path(props: {
  readonly curve: DashboardCurve;
  readonly x: DashboardView['x'];
  readonly y: ScaleLinear<number, number>;
}) {
  const { points, colour, style, steps } = props.curve;
  const x = ({ at }: ChartPoint): number => props.x(at);
  const y = ({ value }: ChartPoint): number => props.y(value);
  const stroke = line(x, y).curve(steps ? curveStepAfter : curveLinear);
  const fill = steps && style !== 'other' && area(x, props.y(0), y).curve(curveStepAfter).digits(2);
  return (
    <g style={{ color: colour }}>
      {fill && <path className="live-area" d={fill(points) ?? ''} />}
      <path className="live-line" data-style={style} d={stroke.digits(2)(points) ?? ''} />
    </g>
  );
}

/** Labels the end of each line. The labels stack in the half of the chart where their lines end. */
function endLabels(
  curves: readonly DashboardCurve[],
  y: (value: number) => number,
  now: number,
): ReactNode {
  const named = curves.filter(({ label, points }) => label !== undefined && points.length > 0);
  const heightOf = ({ points }: DashboardCurve): number => y(points.at(-1)!.value);
  return (['top', 'bottom'] as const).map((half) => {
    const here = named.filter((curve) => heightOf(curve) < 50 === (half === 'top'));
    const across = now < 50 ? { left: `${now}%` } : { right: `${100 - now}%` };
    return (
      <span key={half} className="live-names" data-half={half} style={across}>
        {here.map(({ label, colour }) => (
          <span key={label} style={{ color: colour }}>
            {label}
          </span>
        ))}
      </span>
    );
  });
}
