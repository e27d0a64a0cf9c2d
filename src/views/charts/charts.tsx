import { count } from '../../i18n/format.ts';
import type { Measures } from '../../engine/index.ts';
import { ChartFrame } from './frame.tsx';
import type { SharedChartState } from './frame.tsx';
import { SeriesLines } from './lines.tsx';
import type { Series } from './lines.tsx';
import { heightsOf } from './plot.ts';
import { divergenceSeries, messagesOf } from './series.ts';

const LINES = 120;
const longest = (names: readonly string[]): number => Math.max(...names.map((name) => name.length));
const missingValueText = ({ meters, columns }: SharedChartState, column: number): string =>
  columns.now < (column + 1) * columns.step ? meters.charts.notYet : meters.charts.none;

function LineChart(props: {
  readonly shared: SharedChartState;
  readonly title: string;
  readonly foot: string;
  readonly series: readonly Series[];
  readonly whole: boolean;
}) {
  const { shared, series } = props;
  const greatest = Math.max(
    0,
    ...series.flatMap(({ values }) => values.map((value) => value ?? 0)),
  );
  return (
    <ChartFrame
      shared={shared}
      title={props.title}
      plot={LINES}
      label={longest(series.map(({ short }) => short))}
      foot={props.foot}
      heads={series.map(({ name }) => name)}
      cells={(column) =>
        series.map(({ values }) => {
          const value = values[column] ?? null;
          return value === null ? missingValueText(shared, column) : count(value);
        })
      }
      renderPlot={(plot) => (
        <SeriesLines
          plot={plot}
          heights={heightsOf(plot, greatest, props.whole)}
          series={series}
          print={count}
        />
      )}
    />
  );
}

interface ChartProps {
  readonly shared: SharedChartState;
  readonly samples: Measures['samples'];
}

export function DivergenceChart({ shared, samples }: ChartProps) {
  const { charts } = shared.meters;
  const { behind, keys } = divergenceSeries(shared.columns, samples);
  return (
    <LineChart
      shared={shared}
      title={charts.apart}
      foot={charts.foot.apart}
      series={[
        { name: charts.copies, short: charts.short.copies, values: behind },
        { name: charts.records, short: charts.short.records, values: keys },
      ]}
      whole
    />
  );
}

export function MessagesChart({ shared, samples }: ChartProps) {
  const { charts } = shared.meters;
  const { sent, serving, died } = messagesOf(shared.columns, samples);
  return (
    <LineChart
      shared={shared}
      title={charts.messages}
      foot={charts.foot.messages}
      series={[
        { name: charts.sent, short: charts.short.sent, values: sent },
        { name: charts.serving, short: charts.short.serving, values: serving },
        { name: charts.died, short: charts.short.died, values: died },
      ]}
      whole={false}
    />
  );
}
