/**
 * Parses a full or triangular matrix of round-trip times, with the site names in its first row and
 * first column.
 *
 * The pasted text may also hold titles, footnotes and several tables. To find the headers, the
 * parser first collects the site names from the rows that contain times. A header is a line that
 * repeats those names and has no times. The remaining lines are captions, which may give the unit
 * and say whether the times are one-way. Rows and columns of totals or remarks are skipped and
 * reported.
 */
import { findCityByName, normalizeName } from '../../../../engine/internal.ts';
import { MAX_LOCAL_ROUND_TRIP_MS } from '../../../model.ts';
import { decisionErrorResult } from '../decision-notes.ts';
import type { ResultWithNotes } from '../decision-notes.ts';
import {
  sentencesAboutLatency,
  isNameCell,
  isSingleLatency,
  isSelfMarker,
  isLatencyCell,
  parseRoundTripMs,
  notationFromCaptions,
} from './cell.ts';
import type { LatencyNotation } from './cell.ts';
import { MAX_TABLE_SITES, isSummaryLabel } from './entries.ts';
import type { LatencyEntries, LatencyEntry, LatencyTableRow } from './entries.ts';
import { areTagsCompatible, parsePlaceTags } from './places.ts';

interface TableBlock {
  readonly header: readonly string[];
  readonly captions: readonly string[];
  readonly rows: LatencyTableRow[];
  /**
   * True if the header was chosen only for its position, because it shares no name with the rows.
   */
  readonly isHeaderGuessed: boolean;
}

const ROW_NUMBER = /^(?:#|id|index|row|(?:s[lr]?\.? ?)?no\.?)$/i;

/** Returns a column's name without a trailing remark such as "(one-way)" or "(s)". */
const columnName = (cell: string): string =>
  cell.replace(/(?<=.) [([](?:(?:one[- ]way|rtt)(?:,? ms)?|[µμ]?s)[)\]]$/i, '');

/** Groups the rows under their headers, since the text may hold several tables. */
function blocksOf(rows: readonly LatencyTableRow[], labels: ReadonlySet<string>) {
  const known = new Set(
    [...labels].flatMap((name) => [normalizeName(name), ...parsePlaceTags(name).all]),
  );
  const isLabel = (name: string): boolean =>
    known.has(normalizeName(name)) || parsePlaceTags(name).all.some((tag) => known.has(tag));
  // Keep a heading unchanged if it equals a row's name. In a name such as `Mumbai (S)`, the
  // brackets are not a remark or a unit.
  const rowNames = new Set([...labels].map(normalizeName));
  const isRowName = (cell: string): boolean => rowNames.has(normalizeName(cell));
  const nameOf = (cell: string): string => {
    if (isRowName(cell)) return cell;
    const name = columnName(cell);
    return /^to /i.test(name) && !isRowName(name) && isLabel(name.slice(3)) ? name.slice(3) : name;
  };
  const blocks: TableBlock[] = [];
  let captions: string[] = [];
  let columns = new Set<string>();
  for (const [i, row] of rows.entries()) {
    const { cells } = row;
    const block = blocks.at(-1);
    const [first, ...others] = cells.filter(isNameCell);
    const hasTime = cells.some(isLatencyCell);
    // A row is recognised as a header if one of its names is also the name of a row of times. That
    // test normally skips the row's first name. Include the first name if the current header was
    // only guessed, since this row may then be the real header. In a small triangular matrix, the
    // first name may be the only one that matches.
    const mayBeHeader =
      block?.isHeaderGuessed &&
      cells[0] === '' &&
      others.length > 0 &&
      !columns.has(normalizeName(first!));
    const headings = mayBeHeader ? [first!, ...others] : others;
    const namesRows = !hasTime && headings.slice(0, MAX_TABLE_SITES).map(nameOf).some(isLabel);
    if (block && (hasTime || (first && columns.has(normalizeName(first)) && !namesRows))) {
      block.rows.push(row);
      continue;
    }
    if (first === undefined) continue;
    captions.push([first, ...others].filter((cell) => !isRowName(cell)).join(', '));
    const below = rows.slice(i + 1, i + 50);
    // If no header has been found yet, also accept a row that is directly above a row of times
    // (`isOnTop`). This is the only way to recognise a header that shares no name with the rows
    // below it.
    const next = below.find((later) => later.cells.some(isNameCell))?.cells ?? [];
    const isOnTop =
      !block && others.length > 0 && next.filter(isLatencyCell).length > (cells[0] === '' ? 0 : 1);
    const isOfOneRow = labels.size === 1 && (others.length > 0 || cells[0] === '');
    if (hasTime || !(namesRows || isOnTop || isOfOneRow)) continue;
    // If the header row is shorter than the rows below it, it was probably pasted without its empty top-left cell.
    const isShort = below.some((later) => later.cells.length > cells.length);
    const header = (isShort && isLabel(cells[0]!) ? ['', ...cells] : cells).map(nameOf);
    columns = new Set(header.slice(1).map(normalizeName));
    blocks.push({ header, captions, rows: [], isHeaderGuessed: !namesRows && !isOfOneRow });
    captions = [];
  }
  const footnotes = captions.flatMap(sentencesAboutLatency);
  const [top, next, ...others] = blocks;
  if (
    !top?.isHeaderGuessed ||
    !next?.rows.length ||
    top.header.slice(1).some((name) => parsePlaceTags(name).hasOnlyKnownParts)
  )
    return { blocks, footnotes, preamble: [] };
  // The first block's header was only guessed, and another header follows. So the first block is
  // just introductory text. Drop it, but keep its title as a caption of the real table.
  const titled = {
    ...next,
    captions: [...top.captions.slice(0, -1), top.header[0]!, ...next.captions],
  };
  const preamble = top.rows.flatMap(({ cells }) => cells.find(isNameCell) ?? []);
  return { blocks: [titled, ...others], footnotes, preamble };
}

/**
 * Replaces `self` with `-` if it appears in different columns, where it marks the diagonal. If it
 * always appears in the same column, it is a site's name.
 */
function withoutSelfMarks(rows: readonly LatencyTableRow[]): LatencyTableRow[] {
  const marked = new Set(
    rows.filter(
      ({ cells }) =>
        cells.some(isSelfMarker) &&
        cells.some(isLatencyCell) &&
        !cells.filter(isNameCell).every(isSelfMarker),
    ),
  );
  const columns = new Set([...marked].map(({ cells }) => cells.findIndex(isSelfMarker)));
  return rows.map((row) =>
    columns.size > 1 && marked.has(row)
      ? { ...row, cells: row.cells.map((cell) => (isSelfMarker(cell) ? '-' : cell)) }
      : row,
  );
}

/**
 * Returns the names of the rows and columns that hold remarks instead of times. A single cell
 * cannot settle this, because a remark such as `1-3` looks like a range of times. So if the table
 * has plain numbers elsewhere, a row or column that has none is taken to hold remarks, unless its
 * name matches a site.
 */
function remarksAmong(entries: readonly LatencyEntry[], headings: ReadonlySet<string>): string[] {
  const times = entries.filter(({ text }) => isLatencyCell(text));
  const numbers = times.filter(
    ({ from, to, text }) => isSingleLatency(text) && normalizeName(from) !== normalizeName(to),
  );
  if (numbers.length === 0 || headings.size > 2 * MAX_TABLE_SITES) return [];
  const measured = new Set(numbers.flatMap(({ from, to }) => [from, to]));
  const namesAt = (end: 'from' | 'to') => [...new Set(times.map((entry) => entry[end]))];
  const unmatched = (names: readonly string[], across: readonly string[]): string[] => {
    const others = across.map(parsePlaceTags);
    return names.filter((name) => {
      const tags = parsePlaceTags(name);
      return (
        !measured.has(name) &&
        !tags.hasOnlyKnownParts &&
        !others.some((other) => areTagsCompatible(tags, other))
      );
    });
  };
  return [
    ...unmatched(namesAt('from'), [...headings]),
    ...unmatched(namesAt('to'), namesAt('from')),
  ];
}

const filled = ({ cells }: LatencyTableRow): readonly string[] =>
  cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1);

/**
 * Repairs the header of a triangular round-trip table whose empty top-left cell was lost in pasting. Returns any
 * captions found in top-left cells, so that the caller does not read them as site names.
 */
function restoreCorners(rows: LatencyTableRow[]): ResultWithNotes<string[]> {
  const corners: string[] = [];
  const timed = rows.filter(({ cells }) => cells.some(isLatencyCell));
  let next = 0;
  for (const [i, row] of rows.entries()) {
    if (row === timed[next]) {
      next++;
      continue;
    }
    const [corner = '', ...columns] = filled(row);
    const below = timed.slice(next, next + columns.length + 1).map(filled);
    const diagonal = columns.map((name, k) => {
      const cells = below[k] ?? [];
      const isInShape = cells.length === k + 2 && normalizeName(cells[0]!) === normalizeName(name);
      return isInShape ? Number(parseRoundTripMs(cells.at(-1)!)) : 0;
    });
    if (!isNameCell(corner) || columns.length === 0 || !diagonal.every((ms) => ms > 0)) continue;
    const [further = '', ...times] = below[columns.length] ?? [];
    const goesOn = times.length > columns.length && !isSummaryLabel(further);
    if (goesOn || findCityByName(corner)) rows[i] = { ...row, cells: ['', ...row.cells] };
    else if (notationFromCaptions([corner]).unit) continue;
    else if (diagonal.every((ms) => ms <= MAX_LOCAL_ROUND_TRIP_MS)) corners.push(corner);
    else return decisionErrorResult('corner-or-site', { line: row.line, name: corner });
  }
  return { ok: true, value: corners };
}

export function readLatencyMatrix(
  written: readonly LatencyTableRow[],
): ResultWithNotes<LatencyEntries> {
  const rows = withoutSelfMarks(written);
  const labels = namesOfRowsWithTimes(rows);
  if (labels.size > MAX_TABLE_SITES)
    return decisionErrorResult('too-many-places', { limit: MAX_TABLE_SITES });
  const corners = restoreCorners(rows);
  if (!corners.ok) return corners;
  const folded = new Set([...labels].map(normalizeName));
  const isPlace = (name: string): boolean =>
    folded.has(normalizeName(name)) || parsePlaceTags(name).hasOnlyKnownParts;
  const entries: LatencyEntry[] = [];
  const timed = new Set<string>();
  const ofRows = new Set<string>();
  const skipped = new Set(corners.value);
  const isSite = (name: string): boolean => {
    if (isSummaryLabel(name)) skipped.add(name);
    return !isSummaryLabel(name);
  };
  const { blocks, footnotes, preamble } = blocksOf(rows, labels);
  for (const name of preamble) skipped.add(name);
  let scale: LatencyNotation = notationFromCaptions(footnotes);
  const { unit = 'ms' } = scale;
  for (const block of blocks) {
    const { header, captions } = block;
    scale = {
      ...scale,
      unit,
      ...notationFromCaptions(block === blocks.at(-1) ? [...footnotes, ...captions] : captions),
    };
    const isPlain = block.rows.every(({ cells }) =>
      cells.every((cell, at) => !header[at] || !isLatencyCell(cell) || isSingleLatency(cell)),
    );
    for (const row of block.rows) {
      const { cells } = row;
      const at = cells.findIndex(isNameCell);
      if (at < 0)
        return decisionErrorResult('nameless-row', {
          line: row.line,
          text: cells.find(isLatencyCell)!,
        });
      const from = cells[at]!;
      if (!isSite(from)) continue;
      ofRows.add(from);
      const isNameLast = !header.slice(at + 1).some(Boolean);
      for (const [column, text] of cells.entries()) {
        const to = header[column] ?? '';
        // Skip the row's name, empty cells, and extra cells to the left of the name, such as a row number.
        const isExtra = column < at && (!isNameLast || ROW_NUMBER.test(to)) && !isPlace(to);
        if (column === at || text === '' || isExtra) continue;
        if (to === '' && isLatencyCell(text)) {
          if (!isPlain || isSingleLatency(text))
            return decisionErrorResult('long-row', { line: row.line, from, text });
          skipped.add(text);
        }
        if (to === '' || !isSite(to)) continue;
        if (isLatencyCell(text)) timed.add(to);
        entries.push({ from, to, text, position: row.positions?.[column] ?? row, scale });
      }
    }
  }
  if (timed.size === 0) return decisionErrorResult('no-table');
  const headings = new Set(blocks.flatMap(({ header }) => header).filter(Boolean));
  for (const name of remarksAmong(entries, headings)) {
    timed.delete(name);
    ofRows.delete(name);
    skipped.add(name);
  }
  // Treat a column without any times as remarks, unless it has the name of a row or of a known
  // place.
  const used = new Set(entries.flatMap(({ to, text }) => (isNameCell(text) ? [to] : [])));
  const columnNames = [...headings].filter(
    (name) =>
      timed.has(name) ||
      (folded.has(normalizeName(name)) && !isSummaryLabel(name)) ||
      (used.has(name) && parsePlaceTags(name).hasOnlyKnownParts),
  );
  const taken = new Set(columnNames);
  for (const name of used) if (!taken.has(name)) skipped.add(name);
  return {
    ok: true,
    value: {
      entries,
      rowNames: [...ofRows],
      columnNames,
      isGrid: true,
      skippedNames: [...skipped],
      notes: [],
    },
  };
}

function namesOfRowsWithTimes(rows: readonly LatencyTableRow[]): Set<string> {
  const rowsWithTimes = rows.filter(({ cells }) => cells.some(isLatencyCell));
  return new Set(rowsWithTimes.map(({ cells }) => cells.find(isNameCell) ?? ''));
}
