/** English: the latency that CP costs without a partition. */
import { duration } from '../format.ts';
import type { Kept } from '../kept/record.ts';

/** What a payment takes, in micros, in the mode that asks the others first and in the one that does not. */
export interface DailyPrice {
  readonly right: number;
  readonly quick: number;
  /** Nothing is cut now, but something was. */
  readonly wasCut: boolean;
}

/** "3" after "68 ms", "0.9 s" after it: a unit is said once. */
function after(first: string, micros: number): string {
  const [number = '', unit] = duration(micros).split('\u00a0');
  return first.endsWith(`\u00a0${unit}`) ? number : `${number}\u00a0${unit}`;
}

export const dailyPriceOf =
  ({ one }: Pick<Kept, 'one'>) =>
  ({ right, quick, wasCut }: DailyPrice): string => {
    const slow = duration(right);
    const today = wasCut ? 'The partition is over.' : 'No partition.';
    return `${today} CP still costs latency: ${slow} per ${one}, against ${after(slow, quick)} for AP.`;
  };
