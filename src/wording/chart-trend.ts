import type { DashboardMessages } from '../i18n/dashboard/en.ts';

/** A line in words: its present value, and how that stands to its lowest and its highest. */
export function trendText(
  { trend }: DashboardMessages,
  values: readonly number[],
  valueText: (value: number) => string,
  name: string,
): string {
  const last = values.at(-1);
  if (last === undefined) return '';
  const [least, most] = [Math.min(...values), Math.max(...values)];
  const now = valueText(last);
  const sentence =
    least === most
      ? trend.steady({ now })
      : last === least
        ? trend.fallen({ now, from: valueText(most) })
        : last === most
          ? trend.risen({ now, from: valueText(least) })
          : trend.between({ now, least: valueText(least), most: valueText(most) });
  return `${name}: ${sentence}`;
}
