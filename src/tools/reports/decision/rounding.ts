/** Formats estimates with no more digits than the runs support. */
import { roundToTwoFigures } from '../../model.ts';
import type { Estimate } from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { count, rupees } from '../../../ui/text/format.ts';
import { hoursText } from './text.ts';

/** Formats a number with two significant digits. */
export const formatRoughNumber = (value: number): string =>
  value < 10 ? String(roundToTwoFigures(value)) : count(roundToTwoFigures(value));

export const formatRoughRupees = (value: number): string =>
  rupees(roundToTwoFigures(Math.round(value)));

export const formatRoughHours = (text: DecideMessages, hours: number): string =>
  text.hours({ hours: formatRoughNumber(hours) });

export function formatRupeeEstimate(text: DecideMessages, { low, value, high }: Estimate): string {
  const from = formatRoughRupees(low);
  const to = formatRoughRupees(high);
  return from === to ? from : `${formatRoughRupees(value)} (${text.range({ from, to })})`;
}

/**
 * Formats an estimate of hours with its range. The range is printed with fewer digits than the
 * value, so ordinary rounding could leave the value outside it. To prevent that, the low end is
 * rounded down and the high end up.
 */
export function formatHoursEstimate(text: DecideMessages, { low, value, high }: Estimate): string {
  if (high - low < 0.01) return hoursText(text, value);
  const end = (hours: number, round: (x: number) => number): string =>
    hours < 10 ? String(round(Number((hours * 10).toFixed(6))) / 10) : count(round(hours));
  return `${hoursText(text, value)} (${end(low, Math.floor)}–${end(high, Math.ceil)})`;
}
