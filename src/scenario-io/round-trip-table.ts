/** Parses a table of round-trip times pasted from a spreadsheet, a CSV file or a Markdown page. */
import { dsvFormat } from 'd3-dsv';
import { DECISION_LIMITS, cityNamed, foldedName } from '../engine/internal.ts';
import { failed } from './decision-notes.ts';
import type { DecisionNote, Noted } from './decision-notes.ts';

interface Entry {
  readonly text: string;
  readonly line: number;
  /** The default unit, for a number written without one. */
  readonly unit: string;
}

export interface RoundTripTable {
  /** The distinct row and column names, each in the first spelling found. */
  readonly names: readonly string[];
  /** Each cell's unparsed text, keyed by its normalized row and column names. */
  readonly entries: ReadonlyMap<string, readonly Entry[]>;
  /** The names of rows or columns that were left out, such as `Average`. */
  readonly skipped: readonly string[];
}

interface Row {
  readonly cells: readonly string[];
  readonly line: number;
}

const NOT_MEASURED = /^(?:[-\u2010-\u2015\u2212:]*|x|#?n\/?a|nan|null|none)$/i;
const TIME = /^([+-]?(?:\d+(?:[.,]\d*)?|[.,]\d+)(?:e[+-]?\d+)?) ?(ms|msec|s|sec|us|μs)?$/i;
const MS_PER: Readonly<Record<string, number>> = { s: 1000, sec: 1000, us: 0.001, μs: 0.001 };
/**
 * Matches a time unit, such as "(s)" or "in seconds", in the table's title or corner cell. It deliberately does not
 * match "US", which usually means the country, or the "(s)" of "Region(s)".
 */
const TABLE_UNIT = /(?:(?:^| )[([]|\bin )(?:(μs|microseconds)|s|secs?|seconds)(?=[)\].,:]|$)/i;
const SIDES = ['start', 'end'] as const;
const SUMMARY = /^(?:(?:grand|sub)?total|sum|average|avg|mean|median|min|max|notes?|comments?)$/;

const plain = (text: string): string =>
  text
    .normalize('NFKC')
    .replace(/[\u0966-\u096f]/g, (digit) => String(digit.charCodeAt(0) - 0x966))
    .replace(/^'/, '')
    .trim();

/**
 * Parses a cell as a round trip in ms; null if none was measured. A cell like `1,200` is rejected as ambiguous, since
 * it could mean 1.2 or 1200.
 */
export function roundTripIn(
  written: string,
  usualUnit = 'ms',
): number | null | 'bad-cell' | 'ambiguous-cell' {
  const text = plain(written);
  if (NOT_MEASURED.test(text)) return null;
  const [, number, unit = usualUnit] = TIME.exec(text) ?? [];
  if (number === undefined) return 'bad-cell';
  if (/^[1-9],\d{3}$/.test(number)) return 'ambiguous-cell';
  const ms = Number(number.replace(',', '.')) * (MS_PER[unit.toLowerCase()] ?? 1);
  return ms >= 0 && ms <= DECISION_LIMITS.roundTripMs ? Number(ms.toPrecision(12)) : 'bad-cell';
}

const isTime = (cell: string): boolean => TIME.test(plain(cell));
const isName = (cell: string): boolean => !isTime(cell) && !NOT_MEASURED.test(cell);

/** Cleans a table cell: normalises spaces, and removes Markdown emphasis and a trailing "(ms)". */
const tidied = (cell: string): string =>
  cell
    .normalize('NFC')
    .replace(/[\s\p{Cc}\u200b]+/gu, ' ')
    .trim()
    .replace(/^(\*\*|__|`)(.+)\1$/, '$2')
    .replace(/(?<=.) ?[([]ms[)\]]$/i, '');

function delimited(text: string, delimiter: string): Row[] {
  let line = 1;
  return dsvFormat(delimiter).parseRows(text, (cells) => {
    const row = { cells: cells.map(tidied), line };
    line += cells.join('').split('\n').length;
    return row;
  });
}

const split = (text: string, between: RegExp): Row[] =>
  text.split('\n').map((line, i) => ({
    cells: line
      .trim()
      .replace(/^\|/, '')
      .split(between)
      .map((cell) => tidied(cell.replaceAll('\\|', '|'))),
    line: i + 1,
  }));

/**
 * Parses a table whose columns are separated by two or more spaces. Empty cells are detected by alignment with the
 * header.
 */
function linedUp(text: string): Row[] {
  const rows = text.split('\n').map((line, i) => {
    const spans = [...line.matchAll(/\S+(?: \S+)*/g)].map(({ 0: cell, index: start }) => ({
      cell: tidied(cell),
      start,
      end: start + cell.length,
    }));
    return { spans, cells: spans.map(({ cell }) => cell), line: i + 1 };
  });
  let head: (typeof rows)[number] | undefined;
  /** Two maps from a character offset to a column: one for where header cells start, one for where they end. */
  let edges: Map<number, number>[] = [];
  for (const row of rows) {
    const [name, ...values] = row.spans;
    if (!name || !isName(name.cell)) continue;
    if (!row.cells.some(isTime)) {
      if (!values.some(({ cell }) => isName(cell))) continue;
      head = row;
      edges = SIDES.map((side) => new Map(row.spans.map((span, at) => [span[side], at])));
    } else if (head) {
      const corner = head.spans[0]!.start < name.end ? 0 : 1;
      if (corner && head.cells[0] !== '') head.cells.unshift('');
      const columns = SIDES.map((side, i) =>
        values.map((span) => (edges[i]!.get(span[side]) ?? -1) + corner),
      ).find((all) => all.every((column) => column > 0));
      if (!columns || values.length + 1 >= head.cells.length) continue;
      const cells = new Map(columns.map((column, i) => [column, values[i]!.cell]));
      row.cells = Array.from({ length: columns.at(-1)! + 1 }, (_, at) => cells.get(at) ?? '');
      row.cells[0] = name.cell;
    }
  }
  return rows;
}

/** Splits the text into cells, using the separator that yields the most rows of a name followed by times. */
function rowsOf(text: string): Row[] {
  const ways = [
    ...['\t', ';', ','].flatMap((mark) => (text.includes(mark) ? [delimited(text, mark)] : [])),
    ...(text.includes('|') ? [split(text, /(?<!\\)\|/)] : []),
  ];
  const times = (rows: readonly Row[]): number =>
    rows.filter(({ cells }) => cells.some(isName) && cells.some(isTime)).length;
  const [best = []] = ways.toSorted((a, b) => times(b) - times(a));
  if (times(best) > 0) return best;
  // No delimiter worked. Split by aligned columns or by spaces, whichever gives more rows with a round-trip time.
  const [wide, narrow] = [linedUp(text), split(text, / +(?!m?s\b)/)];
  return times(narrow) > times(wide) ? narrow : wide;
}

const keyOf = (from: string, to: string): string => `${foldedName(from)}\n${foldedName(to)}`;

/** Yields each row of round-trip times together with its table's header. The text may hold several tables. */
function* headed(rows: readonly Row[], labels: ReadonlySet<string>) {
  let head: readonly string[] = [];
  let columns = new Set<string>();
  let [unit, nextUnit] = ['ms', 'ms'];
  for (const [i, row] of rows.entries()) {
    const { cells } = row;
    const [first, ...others] = cells.filter(isName).map(foldedName);
    if (first === undefined) {
      if (head.length > 0 && cells.some(isTime)) yield { ...row, head, unit };
      continue;
    }
    const named = cells.some(isTime) ? null : TABLE_UNIT.exec(plain(cells.find(isName)!));
    if (named) nextUnit = named[1] ? 'μs' : 's';
    const namesRows = others.some((name) => labels.has(name));
    if (cells.some(isTime) || (columns.has(first) && !namesRows)) {
      if (head.length > 0) yield { ...row, head, unit };
    } else if (namesRows || (labels.size === 1 && (others.length > 0 || cells[0] === ''))) {
      // If the header row is shorter than the rows below it, it was probably pasted without its empty top-left cell.
      const isShort = rows.slice(i, i + 50).some((below) => below.cells.length > cells.length);
      head = isShort && labels.has(foldedName(cells[0]!)) ? ['', ...cells] : cells;
      columns = new Set(head.slice(1).map(foldedName));
      [unit, nextUnit] = [nextUnit, 'ms'];
    }
  }
}

/**
 * The longest plausible round trip within one site. A larger value on the table's diagonal suggests misaligned columns.
 */
const WITHIN_SITE_MS = 5;

const filled = ({ cells }: Row): readonly string[] =>
  cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1);

/**
 * Repairs the header of a triangular round-trip table whose empty top-left cell was lost in pasting. Returns any
 * captions found in top-left cells, so that the caller does not read them as site names.
 */
function restoreCorners(rows: Row[]): Noted<string[]> {
  const corners: string[] = [];
  const timed = rows.filter(({ cells }) => cells.some(isTime));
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
      const isInShape = cells.length === k + 2 && foldedName(cells[0]!) === foldedName(name);
      return isInShape ? Number(roundTripIn(cells.at(-1)!)) : 0;
    });
    if (!isName(corner) || columns.length === 0 || !diagonal.every((ms) => ms > 0)) continue;
    const [further = '', ...times] = below[columns.length] ?? [];
    const goesOn = times.length > columns.length && !SUMMARY.test(foldedName(further));
    if (goesOn || cityNamed(corner)) rows[i] = { ...row, cells: ['', ...row.cells] };
    else if (TABLE_UNIT.test(plain(corner))) continue;
    else if (diagonal.every((ms) => ms <= WITHIN_SITE_MS)) corners.push(corner);
    else return failed('corner-or-site', { line: row.line, name: corner });
  }
  return { ok: true, value: corners };
}

export function readRoundTripTable(written: string): Noted<RoundTripTable> {
  const rows = rowsOf(written.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n'));
  const corners = restoreCorners(rows);
  if (!corners.ok) return corners;
  const labels = new Set(
    rows.flatMap(({ cells }) => (cells.some(isTime) ? foldedName(cells.find(isName) ?? '') : [])),
  );
  const entries = new Map<string, Entry[]>();
  const [ofColumns, ofRows] = [new Set<string>(), new Set<string>()];
  const skipped = new Set(corners.value);
  const isSite = (name: string): boolean => {
    if (!SUMMARY.test(foldedName(name))) return true;
    skipped.add(name);
    return false;
  };
  for (const { cells, line, head, unit } of headed(rows, labels)) {
    const at = cells.findIndex(isName);
    if (at < 0) return failed('nameless-row', { line, text: cells.find(isTime)! });
    const from = cells[at]!;
    if (!isSite(from)) continue;
    ofRows.add(from);
    for (const [column, text] of cells.entries()) {
      const to = head[column] ?? '';
      // Skip the row's name, empty cells, and extra cells to the left of the name, such as a row number.
      if (column === at || text === '' || (column < at && !labels.has(foldedName(to)))) continue;
      if (to === '' && isTime(text)) return failed('long-row', { line, from, text });
      if (to === '' || !isSite(to)) continue;
      // A column is a site only if it contains a time. This leaves out columns of remarks.
      if (isTime(text)) ofColumns.add(to);
      const known = entries.get(keyOf(from, to));
      if (known) known.push({ text, line, unit });
      else entries.set(keyOf(from, to), [{ text, line, unit }]);
    }
  }
  const names = new Map<string, string>();
  for (const name of [...ofRows, ...ofColumns])
    if (!names.has(foldedName(name))) names.set(foldedName(name), name);
  if (ofColumns.size === 0 || names.size < 2) return failed('no-table');
  return { ok: true, value: { names: [...names.values()], entries, skipped: [...skipped] } };
}

/** Returns the `chosen` sites' names as the table spells them, and their round-trip times (null where missing). */
export function roundTripsAmong(
  { names, entries }: RoundTripTable,
  chosen: readonly string[],
): Noted<{ readonly names: readonly string[]; readonly matrix: (number | null)[][] }> {
  const limit = DECISION_LIMITS.sites;
  if (chosen.length > limit) return failed('too-many-sites', { n: chosen.length, limit });
  const own = chosen.map((name) => names.find((one) => foldedName(one) === foldedName(name)));
  const name = chosen[own.indexOf(undefined)];
  if (name !== undefined)
    return failed('unknown-site', { name, names: names.slice(0, 60).join(', ') });
  let problem: DecisionNote | undefined;
  const cell = (from: string, to: string): number | null => {
    let found: number | null = null;
    for (const { text, line, unit } of entries.get(keyOf(from, to)) ?? []) {
      const ms = roundTripIn(text, unit);
      const parameters = { line, from, to, text: text.slice(0, 40) };
      if (typeof ms === 'string') problem ??= { kind: ms, parameters };
      else if (ms && found && ms !== found) problem ??= { kind: 'cell-twice', parameters };
      // Treat 0 as missing: cloud providers' tables use it for "not measured".
      else found ||= ms || null;
    }
    return found;
  };
  const sites = own as string[];
  const matrix = sites.map((from) => sites.map((to) => cell(from, to)));
  return problem ? { ok: false, problem } : { ok: true, value: { names: sites, matrix } };
}
