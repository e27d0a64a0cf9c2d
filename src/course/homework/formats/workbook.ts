/** Turns an .xlsx workbook, as Microsoft Forms and Moodle give it, into the CSV that `readSubmissions` takes. */
import { strFromU8, unzipSync, zipSync } from 'fflate';
import Papa from 'papaparse';
import readWorkbook from 'read-excel-file/universal';
import { linksIn } from './submissions.ts';
import type { ListText } from './submissions.ts';

const UNPACKED_MAX = 64_000_000;
/** The library fills the whole rectangle up to a sheet's last cell. */
const CELLS_MAX = 5_000_000;

function cellCountOf(xml: string): number {
  let rows = 0;
  let columns = 0;
  for (const [, letters = '', row] of xml.matchAll(/(?: r=["']|:)([A-Z]{0,9})(\d{1,12})["']/g)) {
    rows = Math.max(rows, Number(row));
    columns = Math.max(
      columns,
      letters.split('').reduce((n, one) => 26 * n + one.charCodeAt(0) - 64, 0),
    );
  }
  return rows * columns;
}

/** Unpacks the XML within limits and stores it again, so that the library has nothing to inflate. Null beyond them. */
function bounded(bytes: Uint8Array): ArrayBuffer | null {
  let size = 0;
  const files = unzipSync(bytes, {
    filter: ({ name, originalSize }) =>
      /\.(xml|rels)$/.test(name) && (size += originalSize) <= UNPACKED_MAX,
  });
  const isVast = Object.entries(files).some(
    ([name, file]) => name.includes('worksheets/') && cellCountOf(strFromU8(file)) > CELLS_MAX,
  );
  return size > UNPACKED_MAX || isVast ? null : zipSync(files, { level: 0 }).slice().buffer;
}

/** A cell stays on one line, so that a student's line is their row. */
const textOf = (cell: unknown): string =>
  cell instanceof Date
    ? cell.toISOString().slice(0, 19).replace('T', ' ')
    : String((cell as string | number | null) ?? '').replace(/[\r\n]+/g, ' ');

export async function workbookText(bytes: Uint8Array): Promise<ListText> {
  try {
    const stored = bounded(bytes);
    if (!stored) return { ok: false, problem: { kind: 'tooLarge' } };
    const sheets = (await readWorkbook(stored))
      .map(({ sheet, data }) => ({
        sheet,
        text: Papa.unparse(data.map((row) => row.map(textOf))),
      }))
      .filter(({ text }) => linksIn(text).length > 0);
    if (sheets.length <= 1) return { ok: true, value: sheets[0]?.text ?? '' };
    const names = sheets.map(({ sheet }) => sheet).join(', ');
    return { ok: false, problem: { kind: 'severalSheets', names } };
  } catch {
    return { ok: false, problem: { kind: 'workbook' } };
  }
}
