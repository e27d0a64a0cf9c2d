/** Writes tables as RFC 4180 CSV. */

export type CsvCell = string | number | null;

/** Rows of cells. The first row holds the column names. */
export type Table = readonly (readonly CsvCell[])[];

/** Matches text that a spreadsheet would run as a formula. Names in a shared run are untrusted. */
const FORMULA = /^[=+\-@\t\r]/;

function cellText(cell: CsvCell): string {
  if (cell === null) return '';
  if (typeof cell === 'number') return String(cell);
  const text = FORMULA.test(cell) ? `'${cell}` : cell;
  // Spreadsheets may also split at semicolons and tabs, which would make a formula of the end of `a;=1+1`.
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/**
 * Merges the runs' tables, adding a first column (`heading`) that names each row's run. A single table is unchanged.
 */
export function mergeTables(
  heading: string,
  tables: readonly { readonly of: string; readonly table: Table }[],
): Table {
  const [first] = tables;
  if (first && tables.length === 1) return first.table;
  const columns = [...new Set(tables.flatMap(({ table }) => table[0] ?? []))];
  const rows = tables.flatMap(({ of, table: [names = [], ...rest] }) => {
    const places = columns.map((column) => names.indexOf(column));
    return rest.map((row) => [of, ...places.map((place) => row[place] ?? null)]);
  });
  return [[heading, ...columns], ...rows];
}

/** Serialises a table, with a byte order mark so that spreadsheets detect UTF-8. */
export function csvOf(rows: Table): string {
  return `\uFEFF${rows.map((row) => `${row.map(cellText).join(',')}\r\n`).join('')}`;
}
