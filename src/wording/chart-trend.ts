import type { DashboardMessages } from '../i18n/dashboard/en.ts';
import type { ChartPoint } from './chart-series.ts';

/** A line in words: its present value, and how that stands to its lowest and its highest. */
export function trendText(
  { trend }: DashboardMessages,
  points: readonly ChartPoint[],
  valueText: (value: number) => string,
  name?: string,
): string {
  const last = points.at(-1);
  if (!last) return '';
  const values = points.map(({ value }) => value);
  const [least, most] = [
    values.reduce((a, b) => Math.min(a, b)),
    values.reduce((a, b) => Math.max(a, b)),
  ];
  const now = valueText(last.value);
  const sentence =
    least === most
      ? trend.steady({ now })
      : last.value === least
        ? trend.fallen({ now, from: valueText(most) })
        : last.value === most
          ? trend.risen({ now, from: valueText(least) })
          : trend.between({ now, least: valueText(least), most: valueText(most) });
  return name === undefined ? sentence : `${name}: ${sentence}`;
}
