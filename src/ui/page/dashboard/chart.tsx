/**
 * A dashboard chart on the shared time axis. Its coordinates are percentages, so it stretches to any size without being
 * measured. Labels stand beside it, so that they are not stretched too.
 */
import { area, curveLinear, curveStepAfter, line, scaleLinear } from 'd3';
import type { CSSProperties, MouseEvent } from 'react';
import { useShell } from '../../base/context.ts';
import type { ChartPoint } from '../../text/chart-series.ts';
import type { Counted, ViewProps } from './view.ts';

/** A longer name of the other mode does not fit beside a chart. A dash stands for it. */
const LONGEST_NAME = 3;

interface ChartProps extends ViewProps {
  readonly label: string;
  readonly colour: string;
  /** The top of the scale, unless a line goes higher. */
  readonly leastMax: number;
  readonly steps?: boolean;
  readonly pointsOf: (run: Counted) => readonly ChartPoint[];
  /** The label at the end of the solid line. */
  readonly end: string | null;
  /** The other mode's figure for the window, which labels the dashed line. */
  readonly figureOf: (run: Counted) => string | null;
}

export function Chart({ view, colour, pointsOf, ...props }: ChartProps) {
  const { x, metrics, other } = view;
  const { store, actions } = useShell().app;
  const [own, dashed] = [pointsOf(view), other ? pointsOf(other) : []];
  const max = [...own, ...dashed].reduce(
    (most, { value }) => Math.max(most, value),
    props.leastMax,
  );
  const y = scaleLinear([0, max], [100, 0]);
  const across = ({ at }: ChartPoint): number => x(at);
  const down = ({ value }: ChartPoint): number => y(value);
  const curve = props.steps ? curveStepAfter : curveLinear;
  const stroke = line(across, down).curve(curve).digits(1);
  const seek = ({ clientX, currentTarget }: MouseEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    actions.look(Math.min(store.getState().frontier, x.invert(((clientX - left) / width) * 100)));
  };
  const figure = other && !other.isBehind ? props.figureOf(other) : null;
  const name = other && other.name.length <= LONGEST_NAME ? other.name : '';
  const ends = [
    { className: 'live-end', text: props.end, points: own },
    {
      className: name ? 'live-other' : 'live-other live-dashed',
      text: figure && `${name} ${figure}`,
      points: dashed,
    },
  ]
    .flatMap(({ points, ...end }) => (end.text ? { ...end, at: y(points.at(-1)?.value ?? 0) } : []))
    .toSorted((a, b) => a.at - b.at);
  return (
    <div className="live-plot" style={{ color: colour }}>
      {/* Click-to-seek needs no key handler: keyboard users seek with the bottom bar's slider. */}
      {/* oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions, jsx-a11y/prefer-tag-over-role */}
      <div className="live-chart" role="img" aria-label={props.label} onClick={seek}>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true" focusable="false">
          <path className="live-now" d={`M${x(metrics.time)},100H0`} />
          <path
            className="live-area"
            d={area(across, 100, down).curve(curve).digits(1)(own) ?? ''}
          />
          {other && <path className="live-line" data-style="other" d={stroke(dashed) ?? ''} />}
          <path className="live-line" d={stroke(own) ?? ''} />
          <path className="live-dot" d={stroke(own.slice(-1)) ?? ''} />
        </svg>
      </div>
      <p className="live-ends">
        {ends.map(({ className, text, at }, index) => (
          <span
            key={className}
            className={className}
            style={{ '--at': at / 100, '--index': index, '--count': ends.length } as CSSProperties}
          >
            {text}
          </span>
        ))}
      </p>
    </div>
  );
}
