/** Writes tables as RFC 4180 CSV. */
import Papa from 'papaparse';

export type CsvCell = string | number | null;

/** Rows of cells. The first row holds the column names. */
export type CsvTable = readonly (readonly CsvCell[])[];

/**
 * Merges the tables of several runs. A new first column, titled `heading`, says which run each row
 * comes from. A single table is returned unchanged.
 */
export function mergeTables(
  heading: string,
  tables: readonly { readonly of: string; readonly table: CsvTable }[],
): CsvTable {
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
export function toCsv(rows: CsvTable): string {
  const text = Papa.unparse([...rows], {
    // Escape cells that look like formulas. Names in a shared run are untrusted, and a spreadsheet
    // would execute them.
    escapeFormulae: true,
    // Quote cells that contain a semicolon or a tab. Some spreadsheets split at those characters,
    // which would turn the end of `a;=1+1` into a formula.
    quotes: (cell) => /[;\t]/.test(String(cell)),
  });
  return `\uFEFF${text}\r\n`;
}
