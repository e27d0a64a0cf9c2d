import * as v from 'valibot';
import { integer, key, listSchema, micros, number, timer } from '../validation/fields.ts';
import { LIMITS } from '../validation/limits.ts';

export const retry = v.strictObject({
  backoff: listSchema(micros(LIMITS.checkPauseMin, LIMITS.timer), LIMITS.backoff),
  id: v.picklist(['same', 'new']),
});

export const workload = v.strictObject({
  kind: v.literal('open-loop'),
  gapMin: timer,
  gapMax: timer,
  start: micros(0, LIMITS.duration),
  phase: v.exactOptional(micros(0, LIMITS.duration)),
  end: v.exactOptional(micros(0, LIMITS.duration)),
  keys: listSchema(key, LIMITS.keys, 1),
  weights: v.exactOptional(listSchema(integer(1, LIMITS.weight), LIMITS.keys, 1)),
  readShare: number(0, 1),
  payMin: integer(0, LIMITS.money),
  payMax: integer(0, LIMITS.money),
  blind: v.exactOptional(v.boolean()),
  writesTime: v.exactOptional(v.boolean()),
  removeShare: v.exactOptional(number(0, 1)),
  change: v.exactOptional(v.picklist(['pay', 'add'])),
  payees: v.exactOptional(listSchema(key, LIMITS.keys, 1)),
  rush: v.exactOptional(
    v.strictObject({
      start: micros(0, LIMITS.duration),
      end: micros(0, LIMITS.duration),
      times: integer(1, LIMITS.rush),
    }),
  ),
});
