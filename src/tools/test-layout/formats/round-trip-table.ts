/**
 * Parses a pasted table of round-trip times between sites, in any of the forms that docs/formats.md
 * lists.
 *
 * Parsing has two steps. First, `readRoundTripTable` splits the text or JSON into rows, and reads
 * them as a list of pairs or as a matrix. It also merges different spellings of the same site.
 * Second, `roundTripsAmong` parses the times, but only between the sites that the user chose. A bad
 * cell elsewhere therefore does no harm.
 *
 * The parser accepts untidy input, but refuses any text that could have two meanings. It adds a
 * note for everything that it skips or converts.
 */
import { LIMITS, normalizeName } from '../../../engine/internal.ts';
import { MAX_LOCAL_ROUND_TRIP_MS, DECISION_LIMITS } from '../../model.ts';
import { decisionErrorResult } from './decision-notes.ts';
import type { DecisionNote, ResultWithNotes } from './decision-notes.ts';
import { FILE_TOO_LONG_PROBLEM } from '../../../formats/scenario/json.ts';
import { isNameCell, isLatencyCell, parseLatencyCell } from './table/cell.ts';
import { SITE_NAME_MARKER, isScopeLabel } from './table/entries.ts';
import type { LatencyEntries, LatencyEntry, LatencyTableRow } from './table/entries.ts';
import { readLatencyMatrix } from './table/grid.ts';
import { looksLikeJson, jsonToTableRows } from './table/json-rows.ts';
import { readLatencyPairs } from './table/pairs.ts';
import { splitIntoTableRows } from './table/rows.ts';
import {
  findSiteNameMismatch,
  searchSites,
  findSitesByName,
  buildTableSites,
} from './table/sites.ts';
import type { TableSite } from './table/sites.ts';

export interface RoundTripTable extends Pick<LatencyEntries, 'skippedNames' | 'notes' | 'isGrid'> {
  readonly sites: readonly TableSite[];
  readonly names: readonly string[];
}

const JSON_SYNTAX = /["'] ?:|[[{] ?["']|^[ \t]*[\]}]|\d ?[\]}],/m;

/**
 * Matches a terminal's colour codes. In copied text, their escape character may be present, spelled
 * out or missing.
 */
const COLOURS =
  // oxlint-disable-next-line no-control-regex
  /(?:\u001b|␛|\^\[|\\(?:e|033|x1b|u001b))(?:\[[\d;:?]*[A-Za-z]|\(B)|\[(?:\d{1,3};){0,9}(?:0{1,2}|1|[349]\d)m(?![\p{Ll}\]]*\])/gu;

export function readRoundTripTable(written: string): ResultWithNotes<RoundTripTable> {
  if (written.length > LIMITS.text) return { ok: false, problem: FILE_TOO_LONG_PROBLEM };
  const coloured = written.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const text = coloured.replace(COLOURS, '');
  const table = tableIn(text);
  if (!table.ok || text === coloured) return table;
  const notes = [{ kind: 'colours', parameters: {} } as const, ...table.value.notes];
  return { ok: true, value: { ...table.value, notes } };
}

function tableIn(text: string): ResultWithNotes<RoundTripTable> {
  if (!looksLikeJson(text)) return tableOf(splitIntoTableRows(text));
  const json = tableOf(jsonToTableRows(text));
  if (json.ok || json.problem.kind !== 'not-json') return json;
  // The text starts with a bracket but is not valid JSON. If the following lines look like JSON,
  // report the JSON error. Otherwise the bracket may belong to a title, as in `{draft}`, so try the
  // text as a plain table.
  if (JSON_SYNTAX.test(text.trimStart().replace(/.*/, ''))) return json;
  const titled = tableOf(splitIntoTableRows(text));
  return titled.ok ? titled : json;
}

const TIME_IN_TEXT = /\d ?(?:[mµμ]s|sec)\b|\.\d+ ?s\b|\p{L} ?= ?\d|: \d|:[\d.]+ \p{L}/iu;
const UNREAD_MAX = 5;

/**
 * Returns a warning for each cell that mentions a site and a time, but was treated as a caption or
 * a remark.
 */
function unreadTimes(
  rows: readonly LatencyTableRow[],
  entries: readonly LatencyEntry[],
): DecisionNote[] {
  const used = new Set(entries.map(({ text }) => text));
  const wordsIn = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{M}\d]+/gu) ?? [];
  const names = new Set(entries.flatMap(({ from, to }) => [from, to]));
  const siteWords = new Set([...names].map((name) => wordsIn(name)[0]));
  const isUnread = (cell: string): boolean =>
    TIME_IN_TEXT.test(cell) &&
    !used.has(cell) &&
    !isLatencyCell(cell) &&
    wordsIn(cell).some((word) => siteWords.has(word));
  return rows
    .flatMap(({ cells, line }) =>
      cells.filter(isUnread).map((cell) => ({ line, text: cell.slice(0, 80) })),
    )
    .slice(0, UNREAD_MAX)
    .map((parameters) => ({ kind: 'unread-time', parameters }));
}

/**
 * Marks cells such as `NA`, `NaN` and `X` as site names where necessary. They normally mean "not
 * measured", but a site can also have such a name. A cell is marked if it stands where only a name
 * can appear: in a matrix's headings, or at the start of a line that gives a pair of sites.
 */
function withNamesMarked(rows: readonly LatencyTableRow[]): LatencyTableRow[] {
  const wide = rows.filter(({ cells }) => cells.length > 1);
  const firsts = new Set(wide.map(({ cells }) => cells[0]!));
  const heading = wide[wide.findIndex(({ cells }) => cells.some(isLatencyCell)) - 1];
  const top = [wide[0], heading].find(
    (row) =>
      row &&
      !row.cells.some(isLatencyCell) &&
      row.cells.slice(1).some((cell) => cell && firsts.has(cell)),
  );
  const nameColumns = [0, 1]
    .slice(0, top ? 1 : 2)
    .filter((at) => !wide.some(({ cells }) => isLatencyCell(cells[at]!)));
  return rows.map((row) => {
    const isPlace = (at: number) =>
      row === top || (row.cells.length > 1 && nameColumns.includes(at));
    const cells = row.cells.map((cell, at) =>
      isPlace(at) && /^(?:na|nan|x)$/i.test(cell) ? cell + SITE_NAME_MARKER : cell,
    );
    return { ...row, cells };
  });
}

/**
 * A row with a label such as "Inter-City" is normally skipped, but the label could also be a site's
 * name. Marks such a label as a site if either of these holds:
 * - The label is the first cell of one row and a later cell of another, like a site in a matrix.
 * - The label is one of a pair of names, whose time is too long for a round trip within one site.
 */
function withLabelledSitesMarked(rows: readonly LatencyTableRow[]): LatencyTableRow[] {
  const wide = rows.filter(({ cells }) => cells.length > 1).map(({ cells }) => cells);
  const firsts = new Set(wide.map((cells) => cells[0]!));
  const paired = wide.filter(
    ([a = '', b = '', time = '']) =>
      isNameCell(a) && isNameCell(b) && Number.parseFloat(time) > MAX_LOCAL_ROUND_TRIP_MS,
  );
  const sites = new Set(
    [
      ...wide.flatMap((cells) =>
        cells.slice(1).filter((cell) => firsts.has(cell) && cell !== cells[0]),
      ),
      ...paired.flatMap((cells) => cells.slice(0, 2)),
    ].filter(isScopeLabel),
  );
  if (sites.size === 0) return [...rows];
  return rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => (sites.has(cell) ? cell + SITE_NAME_MARKER : cell)),
  }));
}

const unmarked = (text: string): string => text.replaceAll(SITE_NAME_MARKER, '');

const withoutMarks = (read: LatencyEntries): LatencyEntries => ({
  ...read,
  entries: read.entries.map((entry) => ({
    ...entry,
    from: unmarked(entry.from),
    to: unmarked(entry.to),
    text: unmarked(entry.text),
  })),
  rowNames: read.rowNames.map(unmarked),
  columnNames: read.columnNames.map(unmarked),
  skippedNames: read.skippedNames.map(unmarked),
});

/** Returns the label of a row such as `Within one region: 2 ms`, or undefined for any other row. */
function scopeOf({ cells }: LatencyTableRow): string | undefined {
  const [label = '', ...others] = cells.filter(Boolean);
  const isTimed = others.some(isLatencyCell) || (others.length === 0 && TIME_IN_TEXT.test(label));
  return isTimed && isScopeLabel(label) ? label.slice(0, 80) : undefined;
}

function tableOf(
  split: ReturnType<typeof jsonToTableRows | typeof splitIntoTableRows>,
): ResultWithNotes<RoundTripTable> {
  if (!split.ok) return split;
  const { rows: written, notes } = Array.isArray(split.value)
    ? { rows: split.value, notes: [] }
    : split.value;
  const rows = withLabelledSitesMarked(written);
  const scopes = new Map(rows.flatMap((row) => (scopeOf(row) ? [[row, scopeOf(row)!]] : [])));
  const retained = rows.filter((row) => !scopes.has(row));
  const marked = withNamesMarked(retained);
  const read = readLatencyPairs(marked) ?? readLatencyMatrix(marked);
  if (!read.ok) return read;
  const found = withoutMarks(read.value);
  const { entries, skippedNames, isGrid } = found;
  const unclear = entries.find(({ scale }) => scale.direction === 'unclear');
  if (unclear) return decisionErrorResult('which-direction', { line: unclear.position.line });
  const sites = buildTableSites(found);
  if (!sites.ok) return sites;
  const names = sites.value.map(({ name }) => name);
  if (names.length < 2) return decisionErrorResult('no-table');
  const swallowed = entries.find(
    ({ from, to }) => TIME_IN_TEXT.test(from) || TIME_IN_TEXT.test(to),
  );
  if (swallowed) {
    const text = [swallowed.from, swallowed.to].find((name) => TIME_IN_TEXT.test(name))!;
    return decisionErrorResult('unread-time', {
      line: swallowed.position.line,
      text: text.slice(0, 80),
    });
  }
  return {
    ok: true,
    value: {
      sites: sites.value,
      names,
      skippedNames: [...new Set([...scopes.values(), ...skippedNames])],
      isGrid,
      notes: [...notes, ...read.value.notes, ...unreadTimes(retained, entries)],
    },
  };
}

function chosenSites(
  table: RoundTripTable,
  chosen: readonly string[],
): ResultWithNotes<TableSite[]> {
  const limit = DECISION_LIMITS.sites;
  if (chosen.length > limit)
    return decisionErrorResult('too-many-sites', { n: chosen.length, limit });
  const listed = (all: readonly TableSite[]): string =>
    searchSites(all, '').slice(0, 60).join(', ');
  const sites: TableSite[] = [];
  for (const name of chosen) {
    const found = findSitesByName(table.sites, name);
    if (found.length === 0)
      return decisionErrorResult('unknown-site', { name, names: listed(table.sites) });
    if (found.length > 1)
      return decisionErrorResult('ambiguous-site', { name, names: listed(found) });
    sites.push(found[0]!);
  }
  const problem = findSiteNameMismatch(sites, table.sites, table.isGrid);
  return problem ? { ok: false, problem } : { ok: true, value: sites };
}

/**
 * Returns a note for each alias that was merged into a site. An obvious alias gets no note: one
 * that contains the site's name, or is contained in it.
 */
const aliasNotes = ({ name: a, aliases }: TableSite): DecisionNote[] =>
  aliases
    .filter(
      (b) =>
        !normalizeName(a).includes(normalizeName(b)) &&
        !normalizeName(b).includes(normalizeName(a)),
    )
    .map((b) => ({ kind: 'same-site', parameters: { a, b } }));

export interface RoundTrips {
  /** The sites' names as the table spells them. */
  readonly names: readonly string[];
  /** The round-trip times in ms, with null where nothing was measured. */
  readonly matrix: (number | null)[][];
  /** The notes about what was skipped, merged or converted while reading the table. */
  readonly notes: readonly DecisionNote[];
}

/** Returns the matrix of round-trip times between the `chosen` sites of a table. */
export function roundTripsAmong(
  table: RoundTripTable,
  chosen: readonly string[],
): ResultWithNotes<RoundTrips> {
  const found = chosenSites(table, chosen);
  if (!found.ok) return found;
  const sites = found.value;
  let problem: DecisionNote | undefined;
  /**
   * The notes to report: one example for each kind of conversion, and one for each distinct remark.
   */
  const conversions = new Map<string, DecisionNote>();
  const cell = (from: TableSite, to: TableSite): number | null => {
    const about = ({ position, text }: LatencyEntry) => ({
      line: position.line,
      from: from.name,
      to: to.name,
      text: text.slice(0, 40),
    });
    let ms: number | null = null;
    for (const entry of from.entries.get(to) ?? []) {
      const time = parseLatencyCell(entry.text, entry.scale);
      if (typeof time === 'string') problem ??= { kind: time, parameters: about(entry) };
      // Treat 0 as missing: cloud providers' tables use it for "not measured".
      if (typeof time === 'string' || !time?.ms) continue;
      ms ??= time.ms;
      if (ms !== time.ms) problem ??= { kind: 'cell-twice', parameters: about(entry) };
      for (const kind of [
        time.isOneWay && 'one-way',
        time.form && (`cell-${time.form}` as const),
        time.remark !== undefined && 'cell-remark',
      ] as const) {
        const key = kind === 'cell-remark' ? time.remark! : String(kind);
        if (kind && !conversions.has(key))
          conversions.set(key, { kind, parameters: { ...about(entry), ms } });
      }
    }
    return ms;
  };
  const matrix = sites.map((from) => sites.map((to) => cell(from, to)));
  if (problem) return { ok: false, problem };
  const notes = [
    ...table.skippedNames.map((name) => ({ kind: 'skipped' as const, parameters: { name } })),
    ...table.notes,
    ...sites.flatMap(aliasNotes),
    ...conversions.values(),
  ];
  return { ok: true, value: { names: sites.map(({ name }) => name), matrix, notes } };
}

/**
 * Returns the warnings about how the times between the `chosen` sites were read. The list is empty
 * if those times cannot be read at all.
 */
export function roundTripTableNotes(
  table: RoundTripTable,
  chosen: readonly string[],
): readonly DecisionNote[] {
  const read = roundTripsAmong(table, chosen);
  return read.ok ? read.value.notes : [];
}
