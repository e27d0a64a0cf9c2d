import * as v from 'valibot';
import { checkNames, filter } from '../reading/schema.ts';
import type { idsIn } from '../reading/schema.ts';
import { unknown } from '../validation/checks.ts';
import { refused } from '../validation/problem.ts';
import { fieldsOf, id, listSchema, micros, number, timer, word } from '../validation/fields.ts';
import { LIMITS } from '../validation/limits.ts';
import { SECOND } from '../model.ts';
import { MAX_ROWS } from './types.ts';
import type { LaneFilter, Mechanism, SequenceMechanism } from './types.ts';

const optional = v.exactOptional;
const { service, key, site, client, payee, operation, manual, from } = filter;
const requests = { service, key, site, client, payee, operation, manual, from };
const named = { id: optional(word), large: optional(v.boolean()) };
const hosts = optional(listSchema(id, MAX_ROWS, 1));
const laneFilters = optional(
  listSchema(fieldsOf<LaneFilter>({ id: word, ...requests }), MAX_ROWS, 1),
);
const span = optional(timer);
const moment = micros(0, LIMITS.played);

export const mechanismSchema: v.GenericSchema<unknown, Mechanism> = v.variant('view', [
  v.strictObject({
    view: v.literal('queue'),
    ...named,
    ...requests,
    repeatedDebits: optional(v.boolean()),
    total: optional(number(1, 1_000_000)),
  }),
  v.strictObject({
    view: v.literal('log'),
    ...named,
    ...requests,
    hosts,
    by: optional(v.picklist(['count', 'write'])),
    catchUp: optional(v.boolean()),
  }),
  v.strictObject({
    view: v.literal('lanes'),
    ...named,
    ...requests,
    by: optional(v.picklist(['request', 'median', 'time', 'replica', 'call'])),
    lanes: laneFilters,
    span,
  }),
  v.strictObject({ view: v.literal('values'), ...named, hosts }),
  v.strictObject({
    view: v.literal('sequence'),
    ...named,
    by: optional(v.picklist(['request', 'vote'])),
    from: moment,
    span: micros(1000, 5 * SECOND),
    rows: listSchema(id, 7, 2),
    without: optional(id),
  }),
  v.strictObject({
    view: v.literal('terms'),
    ...named,
    hosts,
    moments: optional(listSchema(moment, 3)),
  }),
  v.strictObject({
    view: v.literal('load'),
    ...named,
    ...requests,
    lanes: laneFilters,
    span,
    ceiling: optional(number(1, 100)),
  }),
  v.strictObject({ view: v.literal('waits'), ...named, ...requests, span }),
  v.strictObject({ view: v.literal('spread'), ...named, site, hosts }),
  v.strictObject({ view: v.literal('order'), ...named, span }),
]);

type Ids = ReturnType<typeof idsIn>;
interface Bound {
  readonly mechanism?: Mechanism | null;
}

function* sequenceProblems({ rows, without }: SequenceMechanism, ids: Ids, path: string) {
  const clients = ids.get('client')!;
  if (without !== undefined && !clients.includes(without))
    yield unknown('client', without, `${path}.without`);
  for (const [at, row] of rows.entries()) {
    if (![...clients, ...ids.get('host')!].includes(row))
      yield unknown('host', row, `${path}.rows.${at}`);
    if (rows.indexOf(row) < at) yield refused('duplicate', `${path}.rows.${at}`, { id: row });
  }
}

function* problemsOf({ mechanism }: Bound, ids: Ids, path: string) {
  if (!mechanism) return;
  yield checkNames(mechanism, ids, path);
  if (mechanism.view === 'sequence') yield* sequenceProblems(mechanism, ids, path);
  const { hosts: rows, lanes } = { hosts: [] as string[], lanes: [], ...mechanism };
  for (const [at, host] of rows.entries()) {
    if (!ids.get('host')!.includes(host)) yield unknown('host', host, `${path}.hosts.${at}`);
    if (rows.indexOf(host) < at) yield refused('duplicate', `${path}.hosts.${at}`, { id: host });
  }
  for (const [at, lane] of lanes.entries()) {
    yield checkNames(lane, ids, `${path}.lanes.${at}`);
    if (lanes.findIndex((other) => other.id === lane.id) < at)
      yield refused('duplicate', `${path}.lanes.${at}.id`, { id: lane.id });
  }
}

/**
 * Yields a problem for each unknown or repeated name in the view configurations (mechanisms) of a
 * system, its exercise and its demos.
 */
export function* mechanismProblems(
  system: Bound & { readonly tries?: readonly Bound[] },
  ids: Ids,
  exercise: Bound = {},
) {
  yield* problemsOf(system, ids, 'mechanism');
  yield* problemsOf(exercise, ids, 'exercise.mechanism');
  for (const [at, demo] of (system.tries ?? []).entries())
    yield* problemsOf(demo, ids, `demos.${at}.mechanism`);
}
