/**
 * Helpers for the "exact form" of an EDN value, which keeps the differences that JSON would lose,
 * such as that between `:a` and `"a"`. `EdnParser` produces this form.
 */

/**
 * The property that holds a set's elements in exact form. No EDN keyword or string can produce this
 * name.
 */
export const EXACT_SET_KEY = '#{';

/** Returns the elements of a set in exact form, or undefined if the value is not a set. */
export const exactSetElements = (form: unknown): readonly unknown[] | undefined =>
  (form as Readonly<Record<string, readonly unknown[]>> | null)?.[EXACT_SET_KEY];

/** Formats a value in exact form as EDN. Equal values give the same text. */
export function formatExactForm(form: unknown): string {
  if (typeof form === 'string') return /^(?:["\\[{(]|#\{|[+-]?\d)/.test(form) ? form : `:${form}`;
  if (typeof form !== 'object' || form === null)
    return JSON.stringify(form)?.replace('null', 'nil') ?? 'nil';
  if (Array.isArray(form)) return `[${form.map(formatExactForm).join(' ')}]`;
  const elements = exactSetElements(form);
  if (elements) return `#{${elements.map(formatExactForm).join(' ')}}`;
  const fields = Object.entries(form).map(
    ([key, of]) => `${formatExactForm(key)} ${formatExactForm(of)}`,
  );
  return `{${fields.sort().join(', ')}}`;
}

export const formatEdnCharacter = (character: string): string =>
  /^\S$/u.test(character)
    ? `\\${character}`
    : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
