/**
 * Parses a table of round-trip times that has one pair of sites on each line, such as
 * `Mumbai,Delhi,28` or `Mumbai ↔ Delhi | 28 ms`.
 *
 * The columns with the sites are found from the header's words, or else guessed from the first row
 * with a time. A matrix can look like a list of pairs, so several checks rule that out first. If
 * several columns hold times, the parser picks the most typical statistic, such as the median.
 */
import { normalizeName } from '../../../../engine/internal.ts';
import { decisionErrorResult } from '../decision-notes.ts';
import type { ResultWithNotes } from '../decision-notes.ts';
import {
  sentencesAboutLatency,
  isNameCell,
  isNonLatencyHeading,
  isLatencyCell,
  notationFromCaptions,
  findTypicalLatencyHeading,
  normalizeHeading,
} from './cell.ts';
import { isSummaryLabel } from './entries.ts';
import type { LatencyEntries, LatencyEntry, LatencyTableRow } from './entries.ts';
import { parsePlaceTags } from './places.ts';

export const ARROW_PATTERN = /[↔⇄⇆⇔⟷→⇒⟶➔➜]\uFE0F?|<?[-=]{1,2}>|<>/;
/**
 * The separators between two site names, from the most reliable to the least. Dashes come late,
 * because names can contain them.
 */
const JOINERS = [
  ARROW_PATTERN,
  / (?:to|se|से) /i,
  /[–—]| -{1,2} /,
  / (?:and|&|vs\.?) /i,
  /[/>|]/,
  /-/,
];
const FROM = /^(?:from|source|src|origin|client|से)(?: |$)|^(?:site|region|city|dc) ?[a1]$/;
const TO =
  /^(?:to|destination|dest|dst|target|peer|server|तक)(?: |$)|^(?:site|region|city|dc) ?[b2]$/;

/**
 * Splits a cell such as `Mumbai → Delhi` into its two site names. Returns null if the cell is not a
 * pair.
 */
export function splitSitePair(cell: string): readonly string[] | null {
  for (const joiner of JOINERS) {
    const ends = cell.split(joiner).map((end) => end.trim());
    if (ends.length === 2 && ends.every(isNameCell)) return ends;
  }
  return null;
}

const hasTime = ({ cells }: LatencyTableRow): boolean => cells.some(isLatencyCell);
const columnsWhere = ({ cells }: LatencyTableRow, test: (cell: string) => boolean): number[] =>
  cells.flatMap((cell, at) => (test(cell) ? [at] : []));

/**
 * Returns the indexes of the columns that a header row labels as source and destination, or null if
 * it lacks either.
 */
function headedEnds({ cells }: LatencyTableRow): number[] | null {
  const ends = [FROM, TO].map((end) => {
    const all = cells.flatMap((cell, at) => (end.test(normalizeHeading(cell)) ? [at] : []));
    return all.find((at) => /region|city|site|name/i.test(cells[at]!)) ?? all[0] ?? -1;
  });
  return ends.includes(-1) ? null : ends;
}

/**
 * Guesses which columns of a row name the sites: two separate columns, or one column with both
 * names. Returns null if there are none.
 */
function guessedEnds(row: LatencyTableRow): number[] | null {
  const isSite = (cell: string) => isNameCell(cell) && /\p{L}|\.\d+\./u.test(cell) && cell !== 'to';
  const names = columnsWhere(row, isSite);
  const isAdjacent = names.length > 1 && !row.cells.slice(names[0], names[1]).some(isLatencyCell);
  const joined = names.find((at) => {
    const cell = row.cells[at]!;
    return splitSitePair(cell) && (!isAdjacent || ARROW_PATTERN.test(cell));
  });
  return joined === undefined ? (isAdjacent ? names.slice(0, 2) : null) : [joined];
}

function endsIn({ cells }: LatencyTableRow, columns: readonly number[]): readonly string[] | null {
  const names = columns.map((at) => cells[at] ?? '');
  return names.length === 1 ? splitSitePair(names[0]!) : names.every(isNameCell) ? names : null;
}

/**
 * Finds the header, if there is one, and the columns that hold the sites and the times. Returns
 * null if the rows are not a list of pairs.
 */
function layoutOf(rows: readonly LatencyTableRow[]) {
  const headed = rows.findIndex((row) => !hasTime(row) && headedEnds(row));
  const first = rows.findIndex((row, at) => at > headed && hasTime(row) && guessedEnds(row));
  const columns = headed >= 0 ? headedEnds(rows[headed]!) : rows[first] && guessedEnds(rows[first]);
  if (!columns) return null;
  const timed = rows.slice(headed + 1).filter(hasTime);
  const pairs = timed.filter((row) => endsIn(row, columns));
  if (pairs.length === 0 || 2 * pairs.length < timed.length) return null;
  const sites = new Set(
    pairs.flatMap((row) => [...endsIn(row, columns)!, row.cells[columns[0]!]!]).map(normalizeName),
  );
  const isSite = (cell: string): boolean => sites.has(normalizeName(cell));
  const times = new Set(pairs.flatMap((row) => columnsWhere(row, isLatencyCell)));
  const anyTimes = new Set(timed.flatMap((row) => columnsWhere(row, isLatencyCell)));
  const above = rows.slice(0, rows.indexOf(pairs[0]!));
  // A matrix with two columns of labels can look like a list of pairs. Recognise such a matrix by
  // the site names above its columns of times, which a list of pairs does not have.
  const isGrid = above
    .slice(-10)
    .some(({ cells }) =>
      cells.some(
        (cell, at) => anyTimes.has(at) && (isSite(cell) || parsePlaceTags(cell).hasOnlyKnownParts),
      ),
    );
  // The first "pair" may be just a line of introduction, followed by a matrix. So also look below
  // it for a matrix's header: site names in the columns of times.
  const isGridBelow = rows
    .slice(above.length, rows.indexOf(pairs.at(-1)!))
    .some(
      (row) =>
        !hasTime(row) &&
        row.cells.some((cell, at) => anyTimes.has(at) && !columns.includes(at) && isSite(cell)),
    );
  // A hyphen can join two sites, as in `Mumbai-Delhi`, but it can also be part of one name, as in
  // `dc-a`. The smallest triangular matrix has a single row, such as `dc-a`, below a single
  // heading, such as `dc-b`. Detect such a matrix, so that its row is not read as the pair of sites
  // `dc` and `a`.
  const isHyphenated = (cell = ''): boolean => /^[^ ]+-\w+$/.test(cell);
  const isOneCell =
    pairs.length === 1 &&
    columns.length === 1 &&
    isHyphenated(pairs[0]!.cells[columns[0]!]) &&
    !endsIn(pairs[0]!, columns)!.every((end) => parsePlaceTags(end).hasOnlyKnownParts) &&
    above.some(({ cells }) =>
      cells.some(
        (cell, at) => times.has(at) && isNameCell(cell) && findTypicalLatencyHeading([cell]) < 0,
      ),
    );
  if (isGrid || isGridBelow || isOneCell) return null;
  const isHeader = (row: LatencyTableRow): boolean =>
    !endsIn(row, columns)?.some(isSite) &&
    row.cells.some((cell, at) => times.has(at) && at > 0 && isNameCell(cell));
  const header = headed >= 0 ? headed : above.findLastIndex(isHeader);
  return { header, columns, times: [...times], isSite, start: above.length };
}

/** Reads the rows as a list of pairs. Returns null if they are not such a list. */
export function readLatencyPairs(
  rows: readonly LatencyTableRow[],
): ResultWithNotes<LatencyEntries> | null {
  const layout = layoutOf(rows);
  if (!layout) return null;
  const { header, columns, isSite, start } = layout;
  const head = rows[header]?.cells ?? [];
  const times = layout.times.filter(
    (at) => header < 0 || (head[at] && !isNonLatencyHeading(head[at])),
  );
  const column =
    times.length === 1
      ? times[0]
      : times[findTypicalLatencyHeading(times.map((at) => head[at] ?? ''))];
  if (column === undefined)
    return decisionErrorResult('which-column', { line: (rows[header] ?? rows[start]!).line });
  const captions: string[] = [];
  const skippedNames: string[] = [];
  const found: (Omit<LatencyEntry, 'scale'> & { readonly position: LatencyTableRow })[] = [];
  for (const [i, position] of rows.entries()) {
    if (i === header) continue;
    const { cells } = position;
    const ends = i > header ? endsIn(position, columns) : null;
    const summary =
      hasTime(position) && columns.map((end) => cells[end] ?? '').find(isSummaryLabel);
    if (summary) skippedNames.push(summary);
    else if (ends?.some(isSite)) {
      const [from = '', to = ''] = ends;
      const beyond =
        header >= 0 && cells.find((cell, k) => k > column && !head[k] && isLatencyCell(cell));
      if (beyond)
        return decisionErrorResult('long-row', { line: position.line, from, text: beyond });
      found.push({ from, to, text: cells[column] ?? '', position });
    } else if (hasTime(position) && i > (header < 0 ? start : header)) {
      return decisionErrorResult('no-pair', {
        line: position.line,
        text: cells.find(isLatencyCell)!,
      });
    } else {
      const caption = cells.filter(Boolean).join(', ');
      for (const text of i > start ? sentencesAboutLatency(caption) : [caption])
        captions.push(text);
    }
  }
  const heading = head[column] ?? '';
  // A row may have its own cell that says whether its time is one-way or a round trip.
  const isStated = (cell: string): boolean => /^(?:one[- _]?way|rtt|round[- _]?trip)$/i.test(cell);
  const unitColumn = head.findIndex((cell) => /^units?$/i.test(cell));
  const scale = notationFromCaptions([
    ...captions,
    head.filter((_, at) => at === column || !layout.times.includes(at)).join(', '),
  ]);
  const entries = found.map((entry): LatencyEntry => {
    const { cells } = entry.position;
    const unit = cells[unitColumn];
    const text = unit && /\d$/.test(entry.text) ? `${entry.text} ${unit}` : entry.text;
    const stated = cells.find(isStated);
    return {
      ...entry,
      text,
      scale: stated ? { ...scale, ...notationFromCaptions([stated]) } : scale,
    };
  });
  const namesAt = (end: 'from' | 'to') => [...new Set(entries.map((entry) => entry[end]))];
  const notes = times.length > 1 ? [{ kind: 'column-used', parameters: { heading } } as const] : [];
  return {
    ok: true,
    value: {
      entries,
      rowNames: namesAt('from'),
      columnNames: namesAt('to'),
      isGrid: false,
      skippedNames,
      notes,
    },
  };
}
