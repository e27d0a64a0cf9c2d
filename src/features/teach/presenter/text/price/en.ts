/** Describes the latency that CP costs when there is no partition. */
import { duration } from '../../../../../i18n/format.ts';
import type { ValueNouns } from '../../../../../i18n/datatypes/record.ts';

/** Payment latency in microseconds under CP (`right`) and under AP (`quick`). */
export interface DailyPrice {
  readonly right: number;
  readonly quick: number;
  /** True if the network was partitioned earlier but has healed. */
  readonly wasCut: boolean;
}

/** Formats the second of two durations in a sentence, omitting its unit if `first` has the same unit. */
function after(first: string, micros: number): string {
  const [number = '', unit] = duration(micros).split('\u00a0');
  return first.endsWith(`\u00a0${unit}`) ? number : `${number}\u00a0${unit}`;
}

export const dailyPriceOf =
  ({ one }: Pick<ValueNouns, 'one'>) =>
  ({ right, quick, wasCut }: DailyPrice): string => {
    const slow = duration(right);
    const today = wasCut ? 'The partition is over.' : 'No partition.';
    return `${today} CP still costs latency: ${slow} per ${one}, against ${after(slow, quick)} for AP.`;
  };
