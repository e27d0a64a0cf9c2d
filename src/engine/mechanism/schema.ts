import * as v from 'valibot';
import { filter } from '../reading/schema.ts';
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
  v.strictObject({ view: v.literal('log'), ...named, ...requests, hosts }),
  v.strictObject({
    view: v.literal('lanes'),
    ...named,
    ...requests,
    by: optional(v.picklist(['request', 'replica', 'call'])),
    lanes: optional(listSchema(fieldsOf<LaneFilter>({ id: word, ...requests }), MAX_ROWS, 1)),
    span: optional(timer),
  }),
  v.strictObject({ view: v.literal('values'), ...named, hosts }),
]);
