/** Reads a class's links from a spreadsheet's CSV, from pasted cells, or from lines of a name and a link. */
import { dsvFormat } from 'd3-dsv';

export const SUBMISSION_LIMITS = { rows: 2000, columns: 200, bytes: 8_000_000 } as const;

export interface Submission {
  readonly line: number;
  readonly name: string;
  readonly cells: readonly string[];
  /** The text that should hold the link. */
  readonly answer: string;
}

export interface Submissions {
  /** Lines above the header are its title, and are skipped. */
  readonly header: Row | null;
  readonly rows: readonly Submission[];
}

export type SubmissionsProblem =
  | { readonly kind: 'tooLarge' | 'workbook' | 'noLinks' }
  | { readonly kind: 'quote'; readonly line: number }
  | {
      readonly kind: 'whichColumn';
      /** Numbered from 1. */
      readonly columns: readonly { readonly number: number; readonly heading: string }[];
    };

type Result =
  | { readonly ok: true; readonly value: Submissions }
  | { readonly ok: false; readonly problem: SubmissionsProblem };

interface Row {
  readonly line: number;
  readonly cells: readonly string[];
}

const refused = (problem: SubmissionsProblem): Result => ({ ok: false, problem });

/** Mail filters wrap a link in their own, and escape it. A fragment must be too long for a number, as in "Task #2.1". */
const LINK = /(?:#|%23)(\d{1,6}\.[\w-]{4,})|(?<!\S)(1\.[\w-]{24,})/g;

/** The distinct links in a text, each as its fragment. */
export const linksIn = (text: string): string[] => [
  ...new Set(Array.from(text.matchAll(LINK), ([, fragment, bare]) => (fragment ?? bare)!)),
];

const hasLink = (text: string): boolean => text.search(LINK) >= 0;
const hasAddress = (text: string): boolean => hasLink(text) || text.includes('://');

const NAME = /(?<![a-z])((first|last|full|sur|student)?names?|naam)(?![a-z])|(?<!\S)नाम(?!\S)/i;
const IDENTITY = /(?<![a-z@.])(student|roll|e-?mail|username|id)(?![a-z@])|छात्र|रोल|ईमेल/i;
const OTHER_HEADING = /(?<![a-z])(links?|url|solution|answer|timestamp)(?![a-z])|लिंक/i;

const lineCount = (text: string): number => text.split('\n').length;

/** The delimiter that stands next to most links. Addresses contain none, while names and dates may. */
function delimiterOf(text: string): string {
  const votes = new Map(['\t', ';', ',', '|'].map((mark) => [mark, 0]));
  for (const line of text.split('\n').filter(hasLink).slice(0, 50)) {
    const bare = line.replace(/"[^"]*"/g, (quoted) => (hasLink(quoted) ? '#1.x' : ''));
    const at = Math.max(0, bare.search(LINK));
    const mark =
      bare
        .slice(0, at)
        .match(/[\t;,|]/g)
        ?.at(-1) ??
      /[\t;,|]/.exec(bare)?.[0] ??
      '\t';
    votes.set(mark, votes.get(mark)! + 1);
  }
  const [[best]] = [...votes].sort(([, a], [, b]) => b - a) as [[string, number]];
  return best;
}

/** An unclosed quote would swallow the students below it. */
function lineOfStrayQuote(text: string, delimiter: string): number | null {
  const quoted = new RegExp(`(?<![^${delimiter}\\n])"[^"]*(?:""[^"]*)*("?)(?=(.?))`, 'g');
  for (const { 1: closing, 2: next, index } of text.matchAll(quoted))
    if (closing === '' || (next !== '' && next !== delimiter))
      return lineCount(text.slice(0, index));
  return null;
}

const tidy = (cell: string): string =>
  cell
    .normalize('NFC')
    .replace(/[\u200b\u00ad\u202a-\u202e\u2066-\u2069]/g, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();

function rowsOf(text: string, delimiter: string): Row[] {
  let nextLine = 1;
  return dsvFormat(delimiter).parseRows(text, (written) => {
    const line = nextLine;
    nextLine += lineCount(written.join(''));
    const cells = written.map(tidy);
    while (cells.at(-1) === '') cells.pop();
    return cells.length === 0 ? null : { line, cells };
  });
}

/** The row above the first link that has most headings. Students who handed in nothing may stand between the two. */
function headerOf(rows: readonly Row[], linkColumn: number): Row | null {
  const above = rows.slice(
    0,
    rows.findIndex(({ cells }) => cells.some(hasAddress)),
  );
  const score = ({ cells }: Row): number =>
    cells.filter((cell) => [NAME, IDENTITY, OTHER_HEADING].some((word) => word.test(cell))).length;
  return (
    above
      .filter((row) => row.cells.length > linkColumn && score(row) > 0)
      .toSorted((a, b) => score(b) - score(a))[0] ?? null
  );
}

/** The columns that hold the class's links. A few links pasted into a comment do not make it one. */
function linkColumnsOf(rows: readonly Row[]): number[] {
  const columnsByRow = rows.map(({ cells }) =>
    cells.flatMap((cell, at) => (hasLink(cell) ? at : [])),
  );
  const counts = new Map<number, number>();
  for (const at of columnsByRow.flat()) counts.set(at, (counts.get(at) ?? 0) + 1);
  const ranked = [...counts].sort(([, a], [, b]) => b - a);
  const isAmbiguous = columnsByRow.some((columns) => columns.length > 1);
  // This week's column may still be nearly empty beside last week's.
  const isMostlyLinks = (at: number, count: number): boolean =>
    count * 2 >= rows.filter(({ cells }) => cells[at]).length;
  return ranked
    .filter(
      ([at, count], rank) =>
        rank === 0 || (isAmbiguous && (count * 4 >= ranked[0]![1] || isMostlyLinks(at, count))),
    )
    .map(([at]) => at)
    .sort((a, b) => a - b);
}

function nameReader(header: Row | null, linkColumn: number): (row: Row) => string {
  const choices = [NAME, IDENTITY].map(
    (word) =>
      header?.cells.flatMap((cell, at) => (at !== linkColumn && word.test(cell) ? at : [])) ?? [],
  );
  const withoutAddresses = (cells: readonly string[]): string =>
    cells
      .flatMap((cell) => cell.split(' '))
      .filter((word) => word !== '' && !hasAddress(word))
      .join(' ');
  return ({ cells }) =>
    choices
      .map((columns) => withoutAddresses(columns.map((at) => cells[at] ?? '')))
      .find(Boolean) ??
    withoutAddresses(cells.length === 1 ? cells : cells.toSpliced(linkColumn, 1)).replace(
      / ?[:–-]$/,
      '',
    );
}

/** `column` is the heading of the links' column, or its number from 1. It is needed if several hold links. */
export function readSubmissions(given: string, column?: string): Result {
  if (given.length > SUBMISSION_LIMITS.bytes) return refused({ kind: 'tooLarge' });
  if (['PK\u0003\u0004', 'ÐÏ\u0011'].some((magic) => given.startsWith(magic)))
    return refused({ kind: 'workbook' });
  const lines = given
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replace(/^(sep=.|```\w*)$/gim, '');
  const delimiter = delimiterOf(lines);
  // People type a space after the comma, which would hide an opening quote.
  const padding = new RegExp(`(?<![^${delimiter}\\n]) +(?=")|(?<=") +(?![^${delimiter}\\n])`, 'g');
  const text = lines.replace(padding, '');
  const line = lineOfStrayQuote(text, delimiter);
  if (line !== null) return refused({ kind: 'quote', line });
  const all = rowsOf(text, delimiter);
  if (
    all.length > SUBMISSION_LIMITS.rows * 2 ||
    all.some(({ cells }) => cells.length > SUBMISSION_LIMITS.columns)
  )
    return refused({ kind: 'tooLarge' });

  const linkColumns = linkColumnsOf(all);
  if (linkColumns.length === 0) return refused({ kind: 'noLinks' });
  const header = headerOf(all, linkColumns[0]!);
  const columns = linkColumns.map((at) => ({ number: at + 1, heading: header?.cells[at] ?? '' }));
  const chosen = column === undefined ? linkColumns : columnsCalled(column, header, all);
  if (chosen.length !== 1) return refused({ kind: 'whichColumn', columns });
  const [linkColumn] = chosen as [number];

  const nameOf = nameReader(header, linkColumn);
  const headerText = header?.cells.join('\n');
  const rows = all
    .filter((row) => row.line > (header?.line ?? 0) && row.cells.join('\n') !== headerText)
    .map((row): Submission => {
      const own = row.cells[linkColumn] ?? '';
      // A comma typed in a name pushes the link into the next column.
      const stray = column === undefined && !hasLink(own) ? row.cells.find(hasLink) : undefined;
      return { ...row, name: nameOf(row), answer: stray ?? own };
    });
  if (rows.length > SUBMISSION_LIMITS.rows) return refused({ kind: 'tooLarge' });
  return { ok: true, value: { header, rows } };
}

function columnsCalled(column: string, header: Row | null, rows: readonly Row[]): number[] {
  const wanted = tidy(column).toLowerCase();
  const named = /^\d+$/.test(wanted)
    ? [Number(wanted) - 1]
    : (header?.cells.flatMap((cell, at) => (cell.toLowerCase() === wanted ? at : [])) ?? []);
  return named.filter((at) => rows.some(({ cells }) => hasLink(cells[at] ?? '')));
}
