/**
 * Converts an .xlsx workbook, such as an export from Microsoft Forms or Moodle, into the CSV that
 * `readSubmissions` parses.
 */
import { strFromU8, unzipSync, zipSync } from 'fflate';
import Papa from 'papaparse';
import readWorkbook from 'read-excel-file/universal';
import { findLinkFragments } from './submissions.ts';
import type { ClassListTextResult } from './submissions.ts';

const MAX_UNPACKED_BYTES = 64_000_000;
/**
 * The limit on a sheet's rows times its columns. The workbook library allocates every cell up to
 * the last used one, even if most are empty.
 */
const CELLS_MAX = 5_000_000;

function cellCountOf(xml: string): number {
  let rows = 0;
  let columns = 0;
  for (const [, letters = '', row] of xml.matchAll(/(?: r=["']|:)([A-Z]{0,9})(\d{1,12})["']/g)) {
    rows = Math.max(rows, Number(row));
    columns = Math.max(
      columns,
      letters.split('').reduce((n, letter) => 26 * n + letter.charCodeAt(0) - 64, 0),
    );
  }
  return rows * columns;
}

/**
 * Unzips the workbook's XML files, and zips them again without compression. Returns null if the
 * files exceed the size limits. This guards against a zip bomb: the workbook library would itself
 * unpack any amount of data.
 */
function repackWithinLimits(bytes: Uint8Array): ArrayBuffer | null {
  let size = 0;
  const files = unzipSync(bytes, {
    filter: ({ name, originalSize }) =>
      /\.(xml|rels)$/.test(name) && (size += originalSize) <= MAX_UNPACKED_BYTES,
  });
  const isVast = Object.entries(files).some(
    ([name, file]) => name.includes('worksheets/') && cellCountOf(strFromU8(file)) > CELLS_MAX,
  );
  return size > MAX_UNPACKED_BYTES || isVast ? null : zipSync(files, { level: 0 }).slice().buffer;
}

/**
 * Converts a cell to text. Line breaks become spaces, so that line numbers in the CSV equal row
 * numbers in the sheet.
 */
const textOf = (cell: unknown): string =>
  cell instanceof Date
    ? cell.toISOString().slice(0, 19).replace('T', ' ')
    : String((cell as string | number | null) ?? '').replace(/[\r\n]+/g, ' ');

/**
 * Returns, as CSV, the sheet that contains links. Reports a problem if several sheets contain
 * links.
 */
export async function workbookToCsv(bytes: Uint8Array): Promise<ClassListTextResult> {
  try {
    const stored = repackWithinLimits(bytes);
    if (!stored) return { ok: false, problem: { kind: 'tooLarge' } };
    const sheets = (await readWorkbook(stored))
      .map(({ sheet, data }) => ({
        sheet,
        text: Papa.unparse(data.map((row) => row.map(textOf))),
      }))
      .filter(({ text }) => findLinkFragments(text).length > 0);
    if (sheets.length <= 1) return { ok: true, value: sheets[0]?.text ?? '' };
    const names = sheets.map(({ sheet }) => sheet).join(', ');
    return { ok: false, problem: { kind: 'severalSheets', names } };
  } catch {
    return { ok: false, problem: { kind: 'workbook' } };
  }
}
