/**
 * Charts the fraction of reads that see a write against the time since that write. The table below
 * the chart has the same data.
 */
import { useRef } from 'react';
import type { MeasuredResult, ExperimentRow } from '../model.ts';
import type { LaboratoryMessages } from './text/en.ts';
import { Chart } from '../../ui/kit/chart/chart.tsx';
import { ChartFigure, useChartWidth } from '../../ui/kit/chart/figure.tsx';
import { linearChartLayout } from '../../ui/kit/chart/layout.ts';

export function FreshnessCurve(props: {
  readonly text: LaboratoryMessages;
  readonly rows: readonly ExperimentRow[];
  readonly measured: readonly MeasuredResult[];
}) {
  const { text, rows, measured } = props;
  const place = useRef<HTMLDivElement>(null);
  const width = useChartWidth(place);
  const points = rows.flatMap(({ subject }, i) => {
    const share = measured[i]?.estimate?.value ?? null;
    return subject.kind === 'fresh' ? { at: subject.t, value: share && share * 100 } : [];
  });
  const layout = linearChartLayout({
    width,
    plotHeight: 130,
    xMax: points.at(-1)?.at ?? 1,
    yMax: 100,
    hasWholeValues: true,
    formatValue: (value) => `${value} %`,
  });
  return (
    <ChartFigure title={text.own.curve}>
      <div ref={place} className="chart-place" style={{ height: layout.height }}>
        <Chart {...layout} series={[{ points, marker: 'ring' }]} />
      </div>
      <p className="chart-foot">{text.own.foot}</p>
    </ChartFigure>
  );
}
