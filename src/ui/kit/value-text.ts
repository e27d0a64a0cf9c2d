import type { DisplayValue } from '../../engine/internal.ts';
import type { Messages } from '../text/en.ts';

/**
 * Formats a stored value for display. Uses the list or text in `shown`, or the number `valueSeen`
 * if `shown` is null or empty.
 */
export function displayValueText(
  { outcome }: Messages,
  shown: DisplayValue | null,
  valueSeen: number,
): string {
  const text = shown?.items.join(shown.as === 'lines' ? ' ' : ', ').trim() ?? '';
  return text === '' ? outcome.sees({ valueSeen }) : text;
}

/**
 * Returns the short text for a replica's label on the map. Uses `shown` if it is non-empty, and
 * otherwise the number `valueSeen`.
 */
export const signValueText = (
  words: Messages,
  shown: DisplayValue | null,
  valueSeen: number,
): string =>
  shown?.items.some((item) => item !== '')
    ? words.map.brief(shown)
    : words.outcome.sees({ valueSeen });
