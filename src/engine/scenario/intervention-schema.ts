/**
 * The valibot schemas of interventions and timeline entries, and of the fields that they share with
 * the scenario's schema.
 */
import * as v from 'valibot';
import { MODES } from '../protocol/modes.ts';
import {
  id,
  integer,
  key,
  listSchema,
  micros,
  shareOrTime,
  shortTextSchema,
  word,
} from '../validation/fields.ts';
import { LIMITS } from '../validation/limits.ts';
import type { Same } from '../validation/same-type.ts';
import { PAYMENT_STOPS } from './meaning.ts';
import type { ClientRequest, Intervention, PlainIntervention, TimelineEntry } from './types.ts';

export const rupees = integer(-LIMITS.money, LIMITS.money);
export const at = micros(1, LIMITS.duration);
export const fibres = listSchema(id, LIMITS.fibres, 1);
export const hosts = listSchema(id, LIMITS.hosts, 1);
export const where = v.exactOptional(listSchema(integer(0, 1000), LIMITS.fibres));
const newLeader = { at, service: id, host: id, hosts: v.exactOptional(hosts) };
export const mode = v.picklist(MODES);

const change = v.variant('kind', [
  v.strictObject({ kind: v.literal('pay'), amount: integer(1, LIMITS.money) }),
  v.strictObject({ kind: v.literal('add'), amount: rupees }),
  v.strictObject({
    kind: v.literal('act'),
    name: word,
    fields: v.record(word, v.union([shortTextSchema, integer(0, LIMITS.money)])),
  }),
  v.strictObject({ kind: v.literal('set'), amount: rupees }),
]);

const request: v.GenericSchema<unknown, ClientRequest> = v.variant('kind', [
  v.strictObject({ kind: v.literal('check'), key }),
  v.strictObject({ kind: v.literal('change'), key, change }),
]);

export const interventions = v.variant('kind', [
  v.strictObject({ kind: v.literal('cut'), at, fibres, where }),
  v.strictObject({ kind: v.literal('heal'), at, fibres }),
  v.strictObject({
    kind: v.literal('crash'),
    at,
    host: id,
    losesMessages: v.exactOptional(v.literal(true)),
  }),
  v.strictObject({ kind: v.literal('restart'), at, host: id }),
  v.strictObject({ kind: v.literal('invoke'), at, client: id, request }),
  v.strictObject({
    kind: v.picklist(['block', 'unblock', 'hold', 'release']),
    at,
    pairs: listSchema(v.strictTuple([id, id]), LIMITS.hosts * LIMITS.hosts, 1),
  }),
  v.strictObject({ kind: v.picklist(['pause', 'resume']), at, host: id }),
  v.strictObject({
    kind: v.literal('skew'),
    at,
    host: id,
    offset: micros(-LIMITS.timer, LIMITS.timer),
  }),
  v.strictObject({ kind: v.literal('set'), at, path: shortTextSchema, value: shareOrTime }),
  v.strictObject({ kind: v.literal('storm'), at, fibres, duration: at }),
  v.strictObject({ kind: v.literal('move'), at, client: id, host: id }),
  v.strictObject({ kind: v.literal('members'), at, service: id, hosts }),
  v.strictObject({
    kind: v.literal('takeover'),
    ...newLeader,
    delay: v.exactOptional(micros(0, LIMITS.timer)),
  }),
  v.strictObject({ kind: v.literal('transfer'), ...newLeader }),
  v.strictObject({ kind: v.literal('switch'), at, service: id, mode }),
  v.strictObject({
    kind: v.literal('message'),
    at,
    action: v.picklist(['drop', 'double', 'hold', 'release']),
    message: v.strictObject({
      class: v.picklist(['request', 'copy', 'vote', 'answer', 'beat', 'repair']),
      between: v.exactOptional(v.strictTuple([id, id])),
      relayed: v.exactOptional(v.literal(true)),
      serves: v.exactOptional(
        v.strictObject({ client: id, operation: integer(0, LIMITS.operations) }),
      ),
      nth: v.exactOptional(integer(0, LIMITS.operations)),
    }),
    duration: v.exactOptional(at),
  }),
  v.strictObject({
    kind: v.literal('answer'),
    at,
    client: id,
    replyValue: v.exactOptional(rupees),
  }),
  v.strictObject({ kind: v.literal('timeout'), at, host: id, timer: shortTextSchema }),
  v.strictObject({ kind: v.picklist(['give-up', 'resend']), at, client: id }),
]);

true satisfies Same<v.InferOutput<typeof interventions>, PlainIntervention>;

const meant = v.exactOptional(
  v.strictObject({
    leaderOf: v.exactOptional(id),
    follows: v.exactOptional(integer(0, LIMITS.interventions)),
    ledBy: v.exactOptional(v.strictObject({ service: id, host: id })),
    stop: v.exactOptional(
      v.strictObject({ client: id, paidAt: at, name: v.picklist(PAYMENT_STOPS) }),
    ),
  }),
);

export const intervention = v.variant(
  'kind',
  interventions.options.map(({ entries }) => v.strictObject({ ...entries, meant })),
) as v.GenericSchema as v.GenericSchema<unknown, Intervention>;

const decision = {
  id: v.exactOptional(id),
  by: v.exactOptional(id),
  off: v.exactOptional(v.boolean()),
};
export const timelineEntry = v.variant(
  'kind',
  interventions.options.map(({ entries }) => v.strictObject({ ...entries, ...decision })),
) as v.GenericSchema as v.GenericSchema<unknown, TimelineEntry>;
