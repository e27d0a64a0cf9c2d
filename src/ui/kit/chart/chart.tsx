import { line } from 'd3';
import type { ReactNode } from 'react';
import { spreadLabels } from './layout.ts';
import type { Axis, ChartLayout } from './layout.ts';
import './chart.css';

interface Point {
  readonly at: number;
  /** The y value. Null leaves a gap in the line. */
  readonly value: number | null;
}

/**
 * The SVG path of each marker shape, relative to the marker's centre. `dot` is a zero-length path,
 * which is drawn as just its round line cap. Unlike a circle, a line cap stays round when the chart
 * is stretched.
 */
const MARKERS = {
  dot: 'Z',
  ring: 'm-3.5,0a3.5,3.5 0 1 0 7,0a3.5,3.5 0 1 0 -7,0',
  square: 'm-3,-3h6v6h-6z',
  cross: 'm-3.5,-3.5l7,7m0,-7l-7,7',
};
const MARK_ALL_BELOW = 20;

interface Series {
  readonly points: readonly Point[];
  readonly colour?: string | undefined;
  readonly dashes?: string | undefined;
  /** The value of the line's `data-style` attribute, which stylesheets can select on. */
  readonly lineStyle?: string;
  readonly marker?: keyof typeof MARKERS;
  /**
   * The points that get a marker. By default, a short series marks every point, and a long series
   * marks its last point and any isolated points.
   */
  readonly markedPoints?: readonly Point[];
  /** Text drawn at the end of the line. */
  readonly label?: string;
}

interface ChartProps extends ChartLayout {
  readonly series: readonly Series[];
  /** Extra SVG content, drawn behind the lines. */
  readonly children?: ReactNode;
}

const hasValue = (point: Point | undefined): boolean => point !== undefined && point.value !== null;

function defaultMarks(points: readonly Point[]): readonly Point[] {
  const last = points.findLast(hasValue);
  const isAlone = (i: number): boolean => !hasValue(points[i - 1]) && !hasValue(points[i + 1]);
  return points.filter(
    (point, i) =>
      hasValue(point) && (points.length < MARK_ALL_BELOW || point === last || isAlone(i)),
  );
}

/**
 * Draws a line chart. The chart is hidden from screen readers, so callers must also give its
 * numbers as text or in a table.
 */
export function Chart({ width, height, x, y, series, children }: ChartProps) {
  const xOf = ({ at }: Point): number => x.scale(at);
  const yOf = ({ value }: Point): number => y.scale(value ?? 0);
  const bottom = y.scale.range()[0]!;
  const linePath = line(xOf, yOf).defined(hasValue).digits(1);
  const labels = series.flatMap(({ label, points }) => {
    const end = label === undefined ? undefined : points.findLast(hasValue);
    return end ? { label, end } : [];
  });
  const labelYs = spreadLabels(
    labels.map(({ end }) => yOf(end)),
    bottom,
  );
  return (
    <svg className="chart-svg" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {children}
      <Axes x={x} y={y} />
      {series.map(({ points, colour, dashes, lineStyle, marker, markedPoints }, i) => (
        <g key={i} style={{ color: colour }}>
          <path
            className="chart-line"
            data-style={lineStyle}
            strokeDasharray={dashes}
            d={linePath(points) ?? ''}
          />
          {marker && (
            <path
              className="chart-mark"
              data-marker={marker}
              d={(markedPoints ?? defaultMarks(points))
                .map(
                  (point) => `M${xOf(point).toFixed(1)},${yOf(point).toFixed(1)}${MARKERS[marker]}`,
                )
                .join('')}
            />
          )}
        </g>
      ))}
      {labels.map(({ label, end }, i) => (
        <text key={i} x={xOf(end) + 9} y={labelYs[i]! + 4}>
          {label}
        </text>
      ))}
    </svg>
  );
}

const tickText = ({ format = String }: Axis, tick: number): string => format(tick);

function Axes({ x, y }: Pick<ChartLayout, 'x' | 'y'>) {
  const [left = 0, right = 0] = x.scale.range();
  const [bottom = 0] = y.scale.range();
  return (
    <g className="chart-axis" textAnchor="end">
      {y.ticks?.map((tick) => (
        <g key={tick}>
          <path d={`M${left},${y.scale(tick)}H${right}`} />
          <text x={left - 6} y={y.scale(tick) + 4}>
            {tickText(y, tick)}
          </text>
        </g>
      ))}
      {x.ticks?.map((tick) => (
        <text key={tick} x={x.scale(tick)} y={bottom + 16} textAnchor="middle">
          {tickText(x, tick)}
        </text>
      ))}
      {x.title && (
        <text x={right} y={bottom + 32}>
          {x.title}
        </text>
      )}
    </g>
  );
}
