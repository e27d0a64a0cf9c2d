import { duration } from '../../../../../i18n/format.ts';
import type { ValueNouns } from '../../../../../i18n/datatypes/record.ts';
import type { DailyPrice } from './en.ts';

export const dailyPriceOf =
  ({ one }: Pick<ValueNouns, 'one'>) =>
  ({ right, quick, wasCut }: DailyPrice): string => {
    const today = wasCut ? 'Ab partition nahi.' : 'Koi partition nahi.';
    return `${today} Phir bhi har ${one} ki latency CP mein ${duration(right)} hai, AP mein ${duration(quick)}.`;
  };
