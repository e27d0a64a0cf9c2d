import { duration } from '../../../../../i18n/format.ts';
import type { ValueNouns } from '../../../../../i18n/datatypes/record.ts';
import type { DailyPrice } from './en.ts';

export const dailyPriceOf =
  ({ one }: Pick<ValueNouns, 'one'>) =>
  ({ right, quick, wasCut }: DailyPrice): string => {
    const today = wasCut ? 'अब partition नहीं।' : 'कोई partition नहीं।';
    return `${today} फिर भी हर ${one} की latency CP में ${duration(right)} है, AP में ${duration(quick)}।`;
  };
