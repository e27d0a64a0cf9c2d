/**
 * Rebuilds a table that was copied from a web page, where the browser put each cell on a separate
 * line.
 *
 * Each name that is followed by times starts a row. The names before the first row become the
 * column headings. All rows must have the same length. A shorter row has lost an empty cell in
 * copying, and there is no way to tell from which column.
 */
import { decisionErrorResult } from '../decision-notes.ts';
import type { ResultWithNotes } from '../decision-notes.ts';
import { isNameCell, isSelfMarker, isLatencyCell } from './cell.ts';
import { MAX_TABLE_SITES } from './entries.ts';
import type { LatencyTableRow } from './entries.ts';
import { areTagsCompatible, isRegionCode, parsePlaceTags } from './places.ts';

interface Cell {
  text: string;
  readonly line: number;
}

/**
 * The maximum number of lines that one name can span, as when a city is written above its region
 * code.
 */
const NAME_LINES = 2;

/** Returns true if the row holds one time and nothing else. */
export function isSingleLatencyRow({ cells }: LatencyTableRow): boolean {
  const [first = '', second] = cells.filter(Boolean);
  return second === undefined && isLatencyCell(first);
}

const rowOf = (cells: readonly Cell[]): LatencyTableRow => ({
  cells: cells.map(({ text }) => text),
  line: cells[0]!.line,
  positions: cells,
});

const joined = ([first, second]: readonly Cell[]): Cell =>
  second ? { ...first!, text: `${first!.text} ${second.text}` } : first!;

/**
 * Rejoins rows that were split by a line break inside a site's name, between a city and its region
 * code.
 */
export function rejoinSplitNames(rows: LatencyTableRow[]): LatencyTableRow[] {
  const whole: { cells: string[]; line: number }[] = [];
  for (const [i, { cells, line }] of rows.entries()) {
    const above = whole.at(-1)?.cells ?? [];
    const city = above.at(-1) ?? '';
    const code = cells[0] ?? '';
    if (
      isRegionCode(code) &&
      isNameCell(city) &&
      !/\d/.test(city) &&
      !rows[i - 1]!.cells.some(isLatencyCell)
    ) {
      above[above.length - 1] = `${city} ${code}`;
      for (const cell of cells.slice(1)) above.push(cell);
    } else whole.push({ cells: [...cells], line });
  }
  // Keep the joined rows only if the table really has two-line names. Such a table needs two joins
  // per site, one in the site's row and one in the header, so the joins clearly outnumber the rows
  // of times. With fewer joins, the line breaks were ordinary ends of rows.
  const breaks = rows.length - whole.length;
  return breaks > rows.filter(({ cells }) => cells.some(isLatencyCell)).length + 1 ? whole : rows;
}

/**
 * Splits the cells into groups (`runs`). Each group has some consecutive names, and the values that
 * follow them.
 */
function runsOf(rows: readonly LatencyTableRow[]) {
  const runs: { names: Cell[]; values: Cell[] }[] = [{ names: [], values: [] }];
  // If `self` appears more than twice, it marks the diagonal. As a site's name it would appear only
  // twice, in its row and its column.
  const marksDiagonal = rows.flatMap(({ cells }) => cells.filter(isSelfMarker)).length > 2;
  for (const { cells, line } of rows) {
    for (const text of cells.filter(Boolean)) {
      const { names, values } = runs.at(-1)!;
      const last = values.at(-1);
      if (last && /^[mµμ]?s$/.test(text)) last.text += text;
      else if (!isNameCell(text) || (marksDiagonal && isSelfMarker(text)))
        values.push({ text, line });
      else if (last) runs.push({ names: [{ text, line }], values: [] });
      else names.push({ text, line });
    }
  }
  return runs;
}

/** Rebuilds the rows of a table that was pasted with each cell on a separate line. */
export function rebuildStackedTable(
  rows: readonly LatencyTableRow[],
): ResultWithNotes<LatencyTableRow[]> {
  const runs = runsOf(rows);
  const below = runs.at(-1)!.values.length === 0 ? runs.pop()!.names : [];
  const [first, second] = runs;
  if (!first || first.names.length === 0) return decisionErrorResult('no-table');
  const above = first.names.splice(0, first.names.length - (second?.names.length ?? 1));
  const captions = (cells: readonly Cell[]): LatencyTableRow[] =>
    cells.map((cell) => rowOf([cell]));
  if (runs.length > 2 && runs.every(({ values }) => values.length === 1)) {
    const pairs = runs.map(({ names, values }) => rowOf([...names, ...values]));
    return { ok: true, value: [...captions(above), ...pairs, ...captions(below)] };
  }
  if (Math.max(runs.length, above.length / NAME_LINES) > MAX_TABLE_SITES)
    return decisionErrorResult('too-many-places', { limit: MAX_TABLE_SITES });
  const labels = runs.map(({ names }) => joined(names.slice(-NAME_LINES)));
  const tags = labels.map(({ text }) => parsePlaceTags(text));
  const rowNamed = ({ text }: Cell): number => {
    const own = parsePlaceTags(text);
    return tags.findIndex((label) => areTagsCompatible(label, own));
  };
  const width = Math.max(...runs.map(({ values }) => values.length));
  const named = above.findIndex((cell) => rowNamed(cell) >= 0);
  const start = Math.max(0, Math.min(named < 0 ? Infinity : named, above.length - width));
  const heads = above.splice(start);
  const size =
    first.names.length === NAME_LINES && heads.length >= NAME_LINES * width ? NAME_LINES : 1;
  const columns = heads.flatMap((_, at) => (at % size ? [] : [joined(heads.slice(at, at + size))]));
  if (columns.length === 0) return decisionErrorResult('no-table');
  // Copying loses empty cells. They can be restored in one case: if every row is one cell short,
  // the missing cells are taken to be the diagonal.
  const diagonal = columns.length === width + 1 ? columns.map(rowNamed) : [];
  const grid = [rowOf([{ ...columns[0]!, text: '' }, ...columns])];
  for (const [i, { values }] of runs.entries()) {
    const { text: from, line } = labels[i]!;
    const n = values.length;
    if (diagonal.includes(i)) values.splice(diagonal.indexOf(i), 0, { text: '', line });
    if (values.length !== columns.length)
      return decisionErrorResult('row-length', { line, from, n, of: columns.length });
    grid.push(rowOf([labels[i]!, ...values]));
  }
  return { ok: true, value: [...captions(above), ...grid, ...captions(below)] };
}
