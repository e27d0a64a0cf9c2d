import { duration } from '../format.ts';
import type { ValueNouns } from '../datatypes/record.ts';
import type { DailyPrice } from './en.ts';

export const dailyPriceOf =
  ({ one }: Pick<ValueNouns, 'one'>) =>
  ({ right, quick, wasCut }: DailyPrice): string => {
    const today = wasCut ? 'Ab partition nahi.' : 'Koi partition nahi.';
    return `${today} Phir bhi har ${one} ki latency CP mein ${duration(right)} hai, AP mein ${duration(quick)}.`;
  };
