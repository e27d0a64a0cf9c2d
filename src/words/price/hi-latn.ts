/** Hinglish: the latency that CP costs without a partition. */
import { duration } from '../format.ts';
import type { Kept } from '../kept/record.ts';
import type { DailyPrice } from './en.ts';

export const dailyPriceOf =
  ({ one }: Pick<Kept, 'one'>) =>
  ({ right, quick, wasCut }: DailyPrice): string => {
    const today = wasCut ? 'Ab partition nahi.' : 'Koi partition nahi.';
    return `${today} Phir bhi har ${one} ki latency CP mein ${duration(right)} hai, AP mein ${duration(quick)}.`;
  };
