/**
 * Finds a table of round-trip times at any depth in a JSON document, and converts it to rows of
 * cells, as if it had been pasted as text. The table can be a list of lists, a list of records, a
 * matrix with a list of names, or a map from sites to times.
 */
import { LIMITS } from '../../../../engine/internal.ts';
import { decisionErrorResult } from '../decision-notes.ts';
import type { DecisionNote, ResultWithNotes } from '../decision-notes.ts';
import { readJson } from '../../../../formats/scenario/json.ts';
import { isLatencyCell, findTypicalLatencyHeading } from './cell.ts';
import type { LatencyTableRow } from './entries.ts';
import { splitSitePair } from './pairs.ts';
import { parsePlaceTags } from './places.ts';
import { cleanTableCell } from './rows.ts';

type Fields = Readonly<Record<string, unknown>>;

interface JsonRow {
  readonly cells: readonly unknown[];
  /** The row's JSON path, relative to the table. */
  readonly path?: string;
}

const METADATA = /^_?(?:meta|metadata|info)$/i;

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);
const isScalar = (value: unknown): boolean => typeof value !== 'object' || value === null;
const isFields = (value: unknown): value is Fields => !isScalar(value) && !isList(value);
const textOf = (value: unknown): string =>
  typeof value === 'string' ? cleanTableCell(value) : (JSON.stringify(value ?? undefined) ?? '');
const isTimeValue = (value: unknown): boolean => isScalar(value) && isLatencyCell(textOf(value));
const isStatistics = (value: unknown): value is Fields =>
  isFields(value) &&
  isTimeValue(Object.values(value)[findTypicalLatencyHeading(Object.keys(value))]);

export const looksLikeJson = (text: string): boolean =>
  /^\s*(?:(?:```|~~~|\/\/).*[\r\n]\s*)*(?:\{|\[\s*[[{])/.test(text.slice(0, 1000));

function recordRows(records: readonly (readonly [path: string, fields: Fields])[]): JsonRow[] {
  const keys = [...new Set(records.flatMap(([, fields]) => Object.keys(fields)))];
  if (keys.length * records.length > LIMITS.text) return [];
  const rows = records.map(([path, fields]) => ({ path, cells: keys.map((key) => fields[key]) }));
  return [{ cells: keys }, ...rows];
}

/** Returns the rows of `value` if it is itself a table, and otherwise an empty list. */
function tableRows(value: unknown): JsonRow[] {
  if (isList(value)) {
    if (value.every(isList)) return value.map((cells, at) => ({ cells, path: String(at) }));
    return value.every(isFields) ? recordRows(Object.entries(value)) : [];
  }
  if (!isFields(value)) return [];
  const fields = Object.entries(value).filter(([key]) => !METADATA.test(key));
  const lists = fields.flatMap(([key, list]) => (isList(list) ? [{ key, list }] : []));
  const labels = lists.filter(({ list }) => list.every((name) => typeof name === 'string'));
  const [matrix, another] = lists.filter(({ list }) => list.every(isList));
  if (matrix && !another && new Set(labels.map(({ list }) => textOf(list))).size === 1) {
    const names = labels[0]!.list;
    const rows = matrix.list
      .filter(isList)
      .map((times, at) => ({ cells: [names[at], ...times], path: `${matrix.key}.${at}` }));
    return [{ cells: [matrix.key] }, { cells: ['', ...names] }, ...rows];
  }
  const pairs = fields.flatMap(([key, inner]) => {
    if (isFields(inner) && !isStatistics(inner))
      return Object.entries(inner).map(([to, time]) => ({
        from: key,
        to,
        time,
        path: `${key}.${to}`,
      }));
    const [from, to] =
      (isTimeValue(inner) || isStatistics(inner) ? splitSitePair(key) : null) ?? [];
    return from && to ? [{ from, to, time: inner, path: key }] : [];
  });
  // An object such as `{"data": {"Mumbai-Delhi": 28}}` only wraps a map of pairs, and `data` is not
  // a site. Do not treat the object as a table. The caller will find the map one level down.
  const isPair = (name: string) =>
    splitSitePair(name)?.every((end) => pairs.length > 1 || parsePlaceTags(end).hasOnlyKnownParts);
  const isWrapper = pairs.every(
    ({ from, to }) => from === pairs[0]!.from && isPair(to) && !splitSitePair(from),
  );
  if (isWrapper || !pairs.every(({ time }) => isScalar(time) || isStatistics(time))) return [];
  return recordRows(
    pairs.map(({ from, to, time, path }) => [
      path,
      { from, to, ...(isFields(time) ? time : { time }) },
    ]),
  );
}

function* tablesIn(
  value: unknown,
  path: readonly string[],
): Generator<{ path: string; rows: JsonRow[] }> {
  const rows = tableRows(value);
  if (rows.some(({ cells }) => cells.some(isTimeValue))) yield { path: path.join('.'), rows };
  else if (isFields(value)) {
    for (const [key, inner] of Object.entries(value))
      if (!METADATA.test(key)) yield* tablesIn(inner, [...path, key]);
  }
}

/**
 * Turns fields such as `"unit": "s"` and `"oneWay": true` into captions, because they give the same
 * information as a table's title.
 */
const captionsOf = (value: unknown): string[] =>
  Object.entries(isFields(value) ? value : {}).flatMap(([key, inner]) => {
    if (inner === true) return [key];
    if (typeof inner !== 'string') return captionsOf(inner);
    return isLatencyCell(inner) ? [] : [`${key}: ${inner}`];
  });

export function jsonToTableRows(
  text: string,
): ResultWithNotes<{ rows: LatencyTableRow[]; notes: DecisionNote[] }> {
  const json = readJson(text);
  if (!json.ok) return json;
  const { value, lineOf, duplicatePaths } = json.value;
  const tables = [...tablesIn(value, [])];
  if (tables.length === 0) return decisionErrorResult('no-table');
  const [name] = duplicatePaths;
  if (name !== undefined) return decisionErrorResult('field-twice', { line: lineOf(name), name });
  const paths = tables.map(({ path }) => path);
  const table = tables[tables.length === 1 ? 0 : findTypicalLatencyHeading(paths)];
  if (!table) return decisionErrorResult('which-table', { names: paths.slice(0, 10).join(', ') });
  const caption: JsonRow = { cells: [[...captionsOf(value), table.path].join(', ')] };
  const rows = [caption, ...table.rows].map(({ cells, path }) => ({
    cells: cells.map(textOf),
    get line() {
      return lineOf([table.path, path].filter(Boolean).join('.'));
    },
  }));
  const used = { kind: 'column-used', parameters: { heading: table.path } } as const;
  return { ok: true, value: { rows, notes: tables.length > 1 ? [used] : [] } };
}
