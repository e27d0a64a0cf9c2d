import type { DisplayValue } from '../../engine/index.ts';
import type { Messages } from '../../i18n/en.ts';

/** Formats a key's value: the text items in `shown` if there are any, otherwise the number `sees`. */
export function displayValueText(
  { outcome }: Messages,
  shown: DisplayValue | null,
  sees: number,
): string {
  const text = shown?.items.join(shown.as === 'lines' ? ' ' : ', ').trim() ?? '';
  return text === '' ? outcome.sees({ sees }) : text;
}

/** Formats a value for a label on the map: the text in `shown` if there is any, or else the number `sees`. */
export const signText = (words: Messages, shown: DisplayValue | null, sees: number): string =>
  shown?.items.some((item) => item !== '') ? words.map.brief(shown) : words.outcome.sees({ sees });
