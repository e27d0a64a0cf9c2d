/** Formats estimates with no more digits than the runs support. */
import { twoFigures } from '../../model.ts';
import type { Estimate } from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { count, rupees } from '../../../ui/text/format.ts';
import { hoursText } from './text.ts';

export const rough = (value: number): string =>
  value < 10 ? String(twoFigures(value)) : count(twoFigures(value));

export const roughRupees = (value: number): string => rupees(twoFigures(Math.round(value)));

export const roughHours = (text: DecideMessages, hours: number): string =>
  text.hours({ hours: rough(hours) });

export function rupeeEstimate(text: DecideMessages, { low, value, high }: Estimate): string {
  const from = roughRupees(low);
  const to = roughRupees(high);
  return from === to ? from : `${roughRupees(value)} (${text.range({ from, to })})`;
}

/** The range is rounded outwards, because the value has more digits than its ends. */
export function hoursEstimate(text: DecideMessages, { low, value, high }: Estimate): string {
  if (high - low < 0.01) return hoursText(text, value);
  const end = (hours: number, round: (x: number) => number): string =>
    hours < 10 ? String(round(Number((hours * 10).toFixed(6))) / 10) : count(round(hours));
  return `${hoursText(text, value)} (${end(low, Math.floor)}–${end(high, Math.ceil)})`;
}
