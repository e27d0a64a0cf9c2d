/**
 * Detects the delimiter of a class list, and repairs the quoting of lists that were typed by hand.
 *
 * Counting delimiters would not work, because cells may hold sentences with commas. So the text is
 * parsed with each candidate delimiter, quotes included, and the resulting tables are compared.
 */
import { csvRows } from '../../../formats/scenario/csv-rows.ts';

const DELIMITERS = ['\t', ';', ',', '|'];

/**
 * Removes the spaces between a delimiter and a quoted cell. People type a space after a comma, and
 * the parser would then miss the opening quote. A doubled quote inside a cell is not treated as an
 * opening quote.
 */
const withoutPadding = (text: string, delimiter: string): string =>
  text.replace(
    new RegExp(
      `(?<![^${delimiter}\\n]) +(?=")(?!""[^"${delimiter}\\n])|(?<=") +(?![^${delimiter}\\n])`,
      'g',
    ),
    '',
  );

/**
 * Adds quotes around each unquoted cell that begins with a quoted word, such as `"Bunty" Singh`.
 * Well-formed CSV is left unchanged, because there a single quote character either opens a cell or
 * is followed by the end of the cell.
 */
const withNicknamesQuoted = (text: string, delimiter: string): string =>
  text.replace(
    new RegExp(
      `(?<![^${delimiter}\\n])"[^"${delimiter}\\n]+"[^"${DELIMITERS.join('')}\\n][^${delimiter}\\n]*`,
      'g',
    ),
    (cell) => `"${cell.replaceAll('"', '""')}"`,
  );

/**
 * Returns the fraction of non-empty rows that have the most common number of cells. Rows with a
 * single cell never count as matching.
 */
function evennessOf(rows: readonly (readonly string[])[]): number {
  const filled = rows.filter((cells) => cells.some((cell) => cell.trim() !== ''));
  const counts = new Map<number, number>();
  for (const { length } of filled)
    if (length > 1) counts.set(length, (counts.get(length) ?? 0) + 1);
  return Math.max(0, ...counts.values()) / (filled.length || 1);
}

/**
 * Returns true if, in most rows that contain a link, the link is alone in its cell. A link after a
 * comma or semicolon and a space does not count as alone, because that punctuation may be part of a
 * sentence.
 */
function isolatesLinks(
  rows: readonly (readonly string[])[],
  delimiter: string,
  hasLink: (text: string) => boolean,
): boolean {
  const isAlone = (cell: string): boolean =>
    !/[\s,;|]/.test(',;'.includes(delimiter) ? cell : cell.trim()) && hasLink(cell);
  const linked = rows.filter((cells) => cells.some(hasLink));
  return (
    linked.filter((cells) => cells.length > 1 && cells.some(isAlone)).length > linked.length / 2
  );
}

/**
 * The number of lines that are sampled to detect the delimiter. It is large because a file may have
 * many empty lines.
 */
const SAMPLED_LINES = 5000;

/**
 * Chooses the delimiter, and returns it with the repaired text and the first line that has a stray
 * quote, if any.
 *
 * A delimiter that the file declares is always used. Otherwise the best delimiter is the one that
 * puts the links into cells of their own, and then the one that gives the most rows of equal
 * length.
 */
export function detectDelimiter(
  lines: string,
  declared: string | undefined,
  hasLink: (text: string) => boolean,
) {
  const marks = declared && DELIMITERS.includes(declared) ? [declared] : DELIMITERS;
  const candidates = marks.map((delimiter) => {
    const text = withNicknamesQuoted(withoutPadding(lines, delimiter), delimiter);
    const rows = csvRows(text, delimiter, (row) =>
      row.line <= SAMPLED_LINES || row.hasStrayQuote ? row : null,
    );
    const sample = rows.map(({ cells }) => cells);
    return {
      delimiter,
      text,
      isolates: Number(isolatesLinks(sample, delimiter, hasLink)),
      evenness: evennessOf(sample),
      strayLine: rows.find((row) => row.hasStrayQuote)?.line ?? null,
    };
  });
  const isStray = (candidate: (typeof candidates)[number]): number =>
    Number(candidate.strayLine !== null);
  return candidates.sort(
    (a, b) => b.isolates - a.isolates || b.evenness - a.evenness || isStray(a) - isStray(b),
  )[0]!;
}
