/** Chart of the share of reads that see a write, by time since the write. The table below has the same data. */
import { useRef } from 'react';
import type { Measured, ExperimentRow } from '../../engine/index.ts';
import type { LaboratoryMessages } from './text/en.ts';
import { SeriesLines } from '../../views/charts/lines.tsx';
import { heightsOf, plotOf } from '../../views/charts/plot.ts';
import { Seconds } from '../../views/charts/seconds.tsx';
import { useViewportSize } from '../../map/components/use-viewport-size.ts';
import '../../views/charts/charts.css';

const HEIGHT = 130;
const SIZE = { width: 340, height: 180 };
/** Scale factor for our ms values. The shared chart code expects µs and divides by a million to label the axis. */
const ONE = 1_000_000;

export function FreshnessCurve(props: {
  readonly says: LaboratoryMessages;
  readonly rows: readonly ExperimentRow[];
  readonly measured: readonly Measured[];
}) {
  const { says: text, rows, measured } = props;
  const place = useRef<HTMLDivElement>(null);
  const { width } = useViewportSize(place, SIZE);
  const points = rows.flatMap(({ subject }, i) =>
    subject.kind === 'fresh' ? [{ t: subject.t, value: measured[i]?.estimate?.value ?? null }] : [],
  );
  const step = (points[1]?.t ?? 1) * ONE;
  const columns = { now: 0, step, begun: points.length, drawn: points.length - 1 };
  const straight = plotOf(columns, { width, plot: HEIGHT, label: 0 }, 0);
  // Each value belongs to an instant, not an interval, so plot it on a column's edge instead of its middle.
  const plot = { ...straight, middle: (index: number) => straight.x(index * step) };
  const values = points.map(({ value }) => value && value * 100);
  const { curve, foot } = text.own;
  return (
    <figure className="chart" aria-label={curve}>
      <figcaption>
        <b>{curve}</b>
      </figcaption>
      <div ref={place} className="chart-place" style={{ height: plot.height }}>
        <svg width={plot.width} height={plot.height} aria-hidden="true" focusable="false">
          <SeriesLines
            plot={plot}
            heights={heightsOf(plot, 100, true)}
            series={[{ name: curve, short: '', values }]}
            print={(value) => `${value} %`}
          />
          <Seconds plot={plot} />
        </svg>
      </div>
      <p className="chart-foot">{foot}</p>
    </figure>
  );
}
