/**
 * Parses numbers as people type them: with Western or Indian digit grouping, a decimal comma,
 * Devanagari digits, words such as "lakh", and units such as "ms". The whole text must match, so
 * that a typing mistake is reported instead of being read as a different number.
 */

/** The unit of a number field's value. */
export type NumberUnit = 'none' | 'rupees' | 'rate' | 'percent' | 'kB' | 'ms' | 's' | 'min' | 'h';

/**
 * The suffixes that may follow a number. Each entry has a regular expression and the factor by
 * which the suffix multiplies the number.
 */
type Sizes = readonly (readonly [words: string, size: number])[];

// Unicode normalization writes ज़ and ड़ as a letter plus a dot (U+093C). People often leave the
// dot out, so it is optional.
const MULTIPLES: Sizes = [
  ['', 1],
  ['k|thousand|hazaa?r|हज\u093c?ार', 1e3],
  ['l|lacs?|laa?khs?|लाख', 1e5],
  ['mn|million', 1e6],
  ['cr\\.?|crores?|karod|करोड\u093c?', 1e7],
];
const MICROSECONDS = { ms: 1e3, s: 1e6, min: 6e7, h: 3.6e9 };
const TIMES: Sizes = [
  ['[uμ]s|microseconds?', 1],
  ['ms|msecs?|milliseconds?|मिलीसेकंड', MICROSECONDS.ms],
  ['s|secs?|seconds?|सेकंड', MICROSECONDS.s],
  ['mins?|minutes?|मिनट', MICROSECONDS.min],
  ['h|hrs?|hours?|ghant[ae]|घंट[ाे]', MICROSECONDS.h],
  ['d|days?|din|दिन', 24 * MICROSECONDS.h],
];

function sizesOf(unit: NumberUnit): Sizes {
  if (unit === 'percent') return [['%?', 1]];
  if (unit === 'kB')
    return [
      ['(kb)?', 1],
      ['mb', 1e3],
      ['gb', 1e6],
    ];
  if (unit === 'none' || unit === 'rupees' || unit === 'rate') return MULTIPLES;
  return [['', 1], ...TIMES.map(([words, size]) => [words, size / MICROSECONDS[unit]] as const)];
}

/**
 * Patterns for symbols that only name the field's own unit, such as "₹". They are removed before
 * parsing.
 */
const UNIT_SYMBOLS: Partial<Record<NumberUnit, RegExp>> = {
  rupees: /^(₹|rs\.?|inr|र[ुू]\.?) ?| ?(₹|rs\.?|inr|rupees?|rupaye|रुप(?:ये|ए)|\/-)$/g,
  rate: / ?(\/ ?s(ec)?|[rqt]ps)$/,
  percent: /^% ?/,
};

const DEVANAGARI_ZERO = 0x966;
/** Matches Western or Indian digit grouping (1,000,000 or 10,00,000), with commas or spaces. */
const GROUPED = /^[+-]?[1-9]\d{0,2}([, ]\d\d\d?)*[, ]\d{3}(\.\d*)?$/;
/**
 * Matches a number with a decimal comma. A number such as "1,0000" does not match, because it looks
 * like a thousands group with an extra digit.
 */
const DECIMAL_COMMA = /^[+-]?(\d+,\d{0,3}|0?,\d+)$/;
const PLAIN = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/;

function normalizeSeparators(digits: string, unit: NumberUnit): string {
  // Remove thousands separators, except from a percentage, which never has any. So as a percentage,
  // "99,999" means 99.999.
  if (unit !== 'percent' && GROUPED.test(digits)) return digits.replace(/[, ]/g, '');
  return DECIMAL_COMMA.test(digits) ? digits.replace(',', '.') : digits;
}

/**
 * Returns whether the comma could mean several things. For example, "12,00" could be 12, or 1,200
 * with a misplaced comma, or 12,000 with a digit missing.
 */
function isAmbiguous(digits: string, unit: NumberUnit): boolean {
  const [, decimals] = /^[+-]?[1-9]\d*,(\d{2,3})$/.exec(digits) ?? [];
  if (decimals === undefined || unit === 'percent' || GROUPED.test(digits)) return false;
  // The comma is always ambiguous in an amount of rupees or a rate. In other units, such as times,
  // fractions are common, so read it as a decimal comma. The exception is a fraction of only zeros,
  // as in "12,00", which nobody types on purpose.
  return unit === 'rupees' || unit === 'rate' || Number(decimals) === 0;
}

/**
 * Parses the whole text as a number in `unit`, for example "₹1.2 lakh", or "2 s" for 2000 ms.
 * Returns null if the text is not a number, and 'ambiguous' if its comma could mark either decimals
 * or thousands.
 */
export function parseNumber(typed: string, unit: NumberUnit): number | 'ambiguous' | null {
  const text = typed
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[०-९]/g, (digit) => String(digit.charCodeAt(0) - DEVANAGARI_ZERO))
    .replace('−', '-')
    .replace(/\s+/g, ' ')
    .trim()
    .replace(UNIT_SYMBOLS[unit] ?? '', '')
    .replace(/^([+-]) /, '$1');
  const [, digits = '', word = ''] = /^(.*\d[.,]?) ?(\D*)$/.exec(text) ?? [];
  const size = sizesOf(unit).find(([words]) => new RegExp(`^(${words})$`).test(word))?.[1];
  const plain = normalizeSeparators(digits, unit);
  if (size === undefined || !PLAIN.test(plain)) return null;
  if (size === 1 && isAmbiguous(digits, unit)) return 'ambiguous';
  // Round the product, because 1.1 × 100,000 is not exactly 110,000 in floating point.
  const number = size === 1 ? Number(plain) : Number((Number(plain) * size).toPrecision(14));
  return Number.isFinite(number) ? number : null;
}
