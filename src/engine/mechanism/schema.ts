import * as v from 'valibot';
import { checkNames, filter } from '../reading/schema.ts';
import type { idsIn } from '../reading/schema.ts';
import { unknown } from '../validation/checks.ts';
import { refused } from '../validation/problem.ts';
import { fieldsOf, id, listSchema, timer, word } from '../validation/fields.ts';
import { MAX_ROWS } from './types.ts';
import type { LaneFilter, Mechanism } from './types.ts';

const optional = v.exactOptional;
const { service, key, site, client, operation, manual, from } = filter;
const requests = { service, key, site, client, operation, manual, from };
const named = { id: optional(word) };
const hosts = optional(listSchema(id, MAX_ROWS, 1));

export const mechanismSchema: v.GenericSchema<unknown, Mechanism> = v.variant('view', [
  v.strictObject({ view: v.literal('queue'), ...named, ...requests }),
  v.strictObject({
    view: v.literal('log'),
    ...named,
    ...requests,
    hosts,
    by: optional(v.picklist(['count', 'write'])),
  }),
  v.strictObject({
    view: v.literal('lanes'),
    ...named,
    ...requests,
    by: optional(v.picklist(['request', 'median', 'time', 'replica', 'call'])),
    lanes: optional(listSchema(fieldsOf<LaneFilter>({ id: word, ...requests }), MAX_ROWS, 1)),
    span: optional(timer),
  }),
  v.strictObject({ view: v.literal('values'), ...named, hosts }),
]);

type Ids = ReturnType<typeof idsIn>;
interface Bound {
  readonly mechanism?: Mechanism;
}

function* problemsOf({ mechanism }: Bound, ids: Ids, path: string) {
  if (!mechanism) return;
  yield checkNames(mechanism, ids, path);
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

/** Finds unknown and repeated names in the mechanisms of a system and its demos. */
export function* mechanismProblems(
  system: Bound & { readonly tries?: readonly Bound[] },
  ids: Ids,
) {
  yield* problemsOf(system, ids, 'mechanism');
  for (const [at, demo] of (system.tries ?? []).entries())
    yield* problemsOf(demo, ids, `tries.${at}.mechanism`);
}
