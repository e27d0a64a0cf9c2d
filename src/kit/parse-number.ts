const DEVANAGARI_ZERO = 0x966;
/** Western or Indian grouping: 1,000,000 or 10,00,000. Any other comma is a decimal comma. */
const GROUPED = /^[+-]?[1-9]\d{0,2}(,\d\d\d?)*,\d{3}(\.\d*)?$/;
const PLAIN = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i;

/** Reads a number as people type it, or returns null. Any of `units` may stand before or after it. */
export function parseNumber(typed: string, units: readonly string[] = []): number | null {
  let text = typed
    .normalize('NFKC')
    .replace(/[०-९]/g, (digit) => String(digit.charCodeAt(0) - DEVANAGARI_ZERO))
    .replace('−', '-')
    .replace(/\s/g, '');
  for (const unit of units) {
    if (text.startsWith(unit)) text = text.slice(unit.length);
    else if (text.endsWith(unit)) text = text.slice(0, -unit.length);
  }
  const plain = GROUPED.test(text) ? text.replaceAll(',', '') : text.replace(',', '.');
  return PLAIN.test(plain) && Number.isFinite(Number(plain)) ? Number(plain) : null;
}
