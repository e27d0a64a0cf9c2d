/** Reads a class's links from a workbook, a spreadsheet's CSV, from pasted cells, or from lines of a name and a link. */
import { csvRows } from '../../../formats/scenario/csv-rows.ts';
import { decoded } from '../../../formats/scenario/decode.ts';
import { delimitedText } from './delimited.ts';
import { IDENTITY, NAME, nameColumnsOf } from './name-columns.ts';

export const SUBMISSION_LIMITS = {
  rows: 2000,
  columns: 200,
  bytes: 8_000_000,
  cell: 1_000_000,
} as const;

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
  /** The lines below the header that are no student's. */
  readonly skippedLines: readonly number[];
  /** The columns from which the names were taken, if others could have been. */
  readonly nameColumns: readonly Column[];
}

interface Column {
  /** From 1. */
  readonly number: number;
  readonly heading: string;
}

export type SubmissionsProblem =
  | { readonly kind: 'tooLarge' | 'workbook' | 'noLinks' }
  | { readonly kind: 'quote' | 'longCell'; readonly line: number }
  | { readonly kind: 'severalSheets'; readonly names: string }
  | { readonly kind: 'whichColumn'; readonly columns: readonly Column[] };

type Result<Value = Submissions> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly problem: SubmissionsProblem };

export type ListText = Result<string>;

interface Row {
  readonly line: number;
  readonly cells: readonly string[];
}

const columnAt = (header: Row | null, at: number): Column => ({
  number: at + 1,
  heading: header?.cells[at] ?? '',
});

const refused = (problem: SubmissionsProblem): Result => ({ ok: false, problem });

/** Mail filters wrap a link in their own, and escape it. A fragment must be too long for a number, as in "Task #2.1". */
const LINK = /(?:#|%23)(\d{1,6}\.[\w-]{4,})|(?<!\S)(1\.[\w-]{24,})/g;

/** The distinct links in a text, each as its fragment. */
export const linksIn = (text: string): string[] => [
  ...new Set(Array.from(text.matchAll(LINK), ([, fragment, bare]) => (fragment ?? bare)!)),
];

const hasLink = (text: string): boolean => text.search(LINK) >= 0;
const hasAddress = (text: string): boolean => hasLink(text) || text.includes('://');

/** For no answer, Moodle writes a dash or an empty paragraph, and Blackboard writes `<Unanswered>`. */
const NO_ANSWER =
  /^[-–—]*$|^[<([]?(unanswered|n\/a|no (answer|response|submission)|not (answered|attempted|submitted))\.?[>)\]]?$/i;
const isBlank = (cell: string): boolean =>
  NO_ANSWER.test(cell.replace(/<\/?(p|br|div|span)\b[^<>]{0,99}>|&(nbsp|lt|gt);/g, '').trim());
const OTHER_HEADING = /(?<![a-z])(links?|url|solution|answer|timestamp|online text)(?![a-z])|लिंक/i;

const tidy = (cell: string): string =>
  cell
    .normalize('NFC')
    .replace(/[\u200b\u00ad\u202a-\u202e\u2066-\u2069]/g, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    // The mark that keeps a spreadsheet from running a cell, which saved grades have too.
    .replace(/^'(?=[=+\-@])/, '');

function rowsOf(text: string, delimiter: string): Row[] {
  return csvRows(text, delimiter, ({ line, cells: written }) => {
    // A cell beyond the limit is left as it is, to be refused.
    const cells = written.map((cell) => (cell.length > SUBMISSION_LIMITS.cell ? cell : tidy(cell)));
    while (cells.at(-1) === '') cells.pop();
    return cells.length === 0 ? null : { line, cells };
  });
}

const headingCountOf = (cells: readonly string[]): number =>
  cells.filter((cell) => [NAME, IDENTITY, OTHER_HEADING].some((word) => word.test(cell))).length;

/** A form's question may quote the task's link, which makes its header look like a student's row. */
function headerWithLinkOf(rows: readonly Row[]): Row | null {
  const at = rows.findIndex(({ cells }) => cells.some(hasAddress));
  const plain = (rows[at]?.cells ?? []).filter((cell) => !hasAddress(cell));
  const isHeader = plain.some((cell) =>
    /^(timestamp|(your |full |first |student )?(name|naam)|नाम)$/i.test(cell),
  );
  return isHeader && rows.slice(0, at).every(({ cells }) => headingCountOf(cells) < 2)
    ? rows[at]!
    : null;
}

/** The row above the first link that has most headings. Students who handed in nothing may stand between the two. */
function headerOf(rows: readonly Row[], linkColumn: number): Row | null {
  const above = rows.slice(
    0,
    rows.findIndex(({ cells }) => cells.some(hasAddress)),
  );
  const score = ({ cells }: Row): number => headingCountOf(cells);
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

/** Reads each row's name, and notes the columns that it came from. */
function nameReader(header: Row | null, linkColumn: number) {
  const { choices, named, isCertain } = nameColumnsOf(header?.cells ?? [], linkColumn);
  const used = new Set<number>();
  const withoutAddresses = (cells: readonly string[]): string =>
    cells
      .flatMap((cell) => cell.split(' '))
      .filter((word) => word !== '' && !hasAddress(word))
      .join(' ');
  const nameOf = ({ cells }: Row): string => {
    const textOf = (columns: readonly number[]) =>
      withoutAddresses(columns.map((at) => cells[at] ?? ''));
    const choice = choices.find(textOf);
    for (const at of choice ?? []) used.add(at);
    if (choice) return textOf(choice);
    // Under a header, what follows the link is a remark or an earlier grade, unless nothing stands before it.
    const end = header && linkColumn > 0 ? linkColumn : Infinity;
    const rest = [...cells.keys()].filter(
      (at) => at < end && at !== linkColumn && !named.includes(at),
    );
    const isLine = cells.length === 1 && !named.includes(0);
    return textOf(isLine ? [0] : choices.length > 0 ? [] : rest).replace(/ ?[:–-]$/, '');
  };
  const taken = (): Column[] =>
    isCertain &&
    named.every((at) => used.has(at)) &&
    choices.filter((choice) => used.has(choice[0]!)).length < 2
      ? []
      : [...used].sort((a, b) => a - b).map((at) => columnAt(header, at));
  return { nameOf, taken };
}

/** Qualtrics writes three headers: its own codes, the questions, and identifiers in JSON. */
const isImportIds = ({ cells }: Row): boolean => cells[0]!.startsWith('{"ImportId"');

/** The rows that Canvas and Moodle put among the students. */
const NO_STUDENT = /^(points possible|(manual|automatic) posting|muted|(overall|group) average)$/i;

/** True for a further header, such as a translation of the first, and for a tool's own rows. */
function isNoStudent(row: Row, linkColumn: number): boolean {
  const { cells } = row;
  if (cells.some(hasAddress)) return false;
  const isHeader =
    OTHER_HEADING.test(cells[linkColumn] ?? '') &&
    cells.some((cell, at) => at !== linkColumn && NAME.test(cell) && /^\D{1,30}$/.test(cell)) &&
    !cells.some((cell) => /\d|@/.test(cell));
  return isHeader || isImportIds(row) || NO_STUDENT.test(cells.find(Boolean)!);
}

/** The text of a class's file. The reader of workbooks is loaded only for one. */
export async function listTextOf(bytes: Uint8Array): Promise<ListText> {
  if (String.fromCharCode(...bytes.subarray(0, 4)) !== 'PK\u0003\u0004')
    return { ok: true, value: await decoded(bytes) };
  const { workbookText } = await import('./workbook.ts');
  return workbookText(bytes);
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
  const { text, delimiter, strayLine } = delimitedText(
    lines,
    /^\uFEFF?sep=(.)/i.exec(given)?.[1],
    hasLink,
  );
  if (strayLine !== null) return refused({ kind: 'quote', line: strayLine });
  const all = rowsOf(text, delimiter);
  const long = all.find(({ cells }) => cells.some(({ length }) => length > SUBMISSION_LIMITS.cell));
  if (long) return refused({ kind: 'longCell', line: long.line });
  if (
    all.length > SUBMISSION_LIMITS.rows * 2 ||
    all.some(({ cells }) => cells.length > SUBMISSION_LIMITS.columns)
  )
    return refused({ kind: 'tooLarge' });

  const titled = all[all.findIndex(isImportIds) - 1] ?? headerWithLinkOf(all);
  const linkColumns = linkColumnsOf(all.filter((row) => row !== titled));
  if (linkColumns.length === 0) return refused({ kind: 'noLinks' });
  const header = titled ?? headerOf(all, linkColumns[0]!);
  const columns = linkColumns.map((at) => columnAt(header, at));
  const chosen = column === undefined ? linkColumns : columnsCalled(column, header, all);
  if (chosen.length !== 1) return refused({ kind: 'whichColumn', columns });
  const [linkColumn] = chosen as [number];

  const { nameOf, taken } = nameReader(header, linkColumn);
  const headerText = header?.cells.join('\n');
  const below = all.filter((row) => row.line > (header?.line ?? 0));
  const skipped = new Set(
    below.filter(
      (row) => header && (row.cells.join('\n') === headerText || isNoStudent(row, linkColumn)),
    ),
  );
  const rows = below
    .filter((row) => !skipped.has(row))
    .map((row): Submission => {
      const own = row.cells[linkColumn] ?? '';
      // A comma typed in a name pushes the link into the next column.
      const stray = column === undefined && !hasLink(own) ? row.cells.find(hasLink) : undefined;
      return { ...row, name: nameOf(row), answer: stray ?? (isBlank(own) ? '' : own) };
    });
  if (rows.length > SUBMISSION_LIMITS.rows) return refused({ kind: 'tooLarge' });
  const skippedLines = [...skipped].map(({ line }) => line);
  return { ok: true, value: { header, rows, skippedLines, nameColumns: taken() } };
}

function columnsCalled(column: string, header: Row | null, rows: readonly Row[]): number[] {
  const wanted = tidy(column).toLowerCase();
  const named = /^\d+$/.test(wanted)
    ? [Number(wanted) - 1]
    : (header?.cells.flatMap((cell, at) => (cell.toLowerCase() === wanted ? at : [])) ?? []);
  return named.filter((at) => rows.some(({ cells }) => hasLink(cells[at] ?? '')));
}
