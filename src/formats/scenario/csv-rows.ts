import Papa from 'papaparse';

export interface CsvRow {
  /** The line on which the row begins, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
  /** True if a quote is not closed where its cell ends, so that the cell has swallowed what follows. */
  readonly hasStrayQuote: boolean;
}

/** Reads text whose lines end in `\n`. Rows for which `convert` gives null are left out. */
export function csvRows<Row>(
  text: string,
  delimiter: string,
  convert: (row: CsvRow) => Row | null,
): Row[] {
  const rows: Row[] = [];
  let line = 1;
  Papa.parse<string[]>(text, {
    delimiter,
    newline: '\n',
    step: ({ data: cells, errors }) => {
      const row = convert({ line, cells, hasStrayQuote: errors.length > 0 });
      if (row !== null) rows.push(row);
      line += cells.join('').split('\n').length;
    },
  });
  return rows;
}
