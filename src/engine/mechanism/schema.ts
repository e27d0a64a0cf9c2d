import * as v from 'valibot';
import { checkFilterNames, filterFieldSchemas } from '../reading/schema.ts';
import type { validIdsByFilterField } from '../reading/schema.ts';
import { unknownReferenceFailure } from '../validation/checks.ts';
import { validationFailure } from '../validation/problem.ts';
import {
  strictObjectOf,
  idSchema,
  listSchema,
  microsInRange,
  numberInRange,
  timerSchema,
  identifierSchema,
} from '../validation/fields.ts';
import { LIMITS } from '../validation/limits.ts';
import { SECOND } from '../model.ts';
import { MAX_VIEW_ROWS } from './types.ts';
import type { LaneFilter, Mechanism, SequenceMechanism } from './types.ts';

const optional = v.exactOptional;
const { service, key, site, client, payee, operation, manual, from } = filterFieldSchemas;
const requests = { service, key, site, client, payee, operation, manual, from };
const named = { id: optional(identifierSchema), large: optional(v.boolean()) };
const hosts = optional(listSchema(idSchema, MAX_VIEW_ROWS, 1));
const laneFilters = optional(
  listSchema(strictObjectOf<LaneFilter>({ id: identifierSchema, ...requests }), MAX_VIEW_ROWS, 1),
);
const span = optional(timerSchema);
const moment = microsInRange(0, LIMITS.played);

export const mechanismSchema: v.GenericSchema<unknown, Mechanism> = v.variant('view', [
  v.strictObject({
    view: v.literal('queue'),
    ...named,
    ...requests,
    repeatedDebits: optional(v.boolean()),
    total: optional(numberInRange(1, 1_000_000)),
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
    span: microsInRange(1000, 5 * SECOND),
    rows: listSchema(idSchema, 7, 2),
    without: optional(idSchema),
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
    ceiling: optional(numberInRange(1, 100)),
  }),
  v.strictObject({ view: v.literal('waits'), ...named, ...requests, span }),
  v.strictObject({ view: v.literal('spread'), ...named, site, hosts }),
  v.strictObject({ view: v.literal('order'), ...named, span }),
]);

type Ids = ReturnType<typeof validIdsByFilterField>;
interface Bound {
  readonly mechanism?: Mechanism | null;
}

function* sequenceProblems({ rows, without }: SequenceMechanism, ids: Ids, path: string) {
  const clients = ids.get('client')!;
  if (without !== undefined && !clients.includes(without))
    yield unknownReferenceFailure('client', without, `${path}.without`);
  for (const [at, row] of rows.entries()) {
    if (![...clients, ...ids.get('host')!].includes(row))
      yield unknownReferenceFailure('host', row, `${path}.rows.${at}`);
    if (rows.indexOf(row) < at)
      yield validationFailure('duplicate', `${path}.rows.${at}`, { id: row });
  }
}

function* problemsOf({ mechanism }: Bound, ids: Ids, path: string) {
  if (!mechanism) return;
  yield checkFilterNames(mechanism, ids, path);
  if (mechanism.view === 'sequence') yield* sequenceProblems(mechanism, ids, path);
  const { hosts: rows, lanes } = { hosts: [] as string[], lanes: [], ...mechanism };
  for (const [at, host] of rows.entries()) {
    if (!ids.get('host')!.includes(host))
      yield unknownReferenceFailure('host', host, `${path}.hosts.${at}`);
    if (rows.indexOf(host) < at)
      yield validationFailure('duplicate', `${path}.hosts.${at}`, { id: host });
  }
  for (const [at, lane] of lanes.entries()) {
    yield checkFilterNames(lane, ids, `${path}.lanes.${at}`);
    if (lanes.findIndex((other) => other.id === lane.id) < at)
      yield validationFailure('duplicate', `${path}.lanes.${at}.id`, { id: lane.id });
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
