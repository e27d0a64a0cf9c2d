import * as v from 'valibot';
import {
  integerInRange,
  keySchema,
  listSchema,
  microsInRange,
  numberInRange,
  timerSchema,
} from '../validation/fields.ts';
import { LIMITS } from '../validation/limits.ts';

export const retryPolicySchema = v.strictObject({
  backoff: listSchema(microsInRange(LIMITS.checkPauseMin, LIMITS.timer), LIMITS.backoff),
  id: v.picklist(['same', 'new']),
});

export const workloadSchema = v.strictObject({
  kind: v.literal('open-loop'),
  gapMin: timerSchema,
  gapMax: timerSchema,
  start: microsInRange(0, LIMITS.duration),
  phase: v.exactOptional(microsInRange(0, LIMITS.duration)),
  end: v.exactOptional(microsInRange(0, LIMITS.duration)),
  keys: listSchema(keySchema, LIMITS.keys, 1),
  weights: v.exactOptional(listSchema(integerInRange(1, LIMITS.weight), LIMITS.keys, 1)),
  readShare: numberInRange(0, 1),
  payMin: integerInRange(0, LIMITS.money),
  payMax: integerInRange(0, LIMITS.money),
  blind: v.exactOptional(v.boolean()),
  writesTime: v.exactOptional(v.boolean()),
  removeShare: v.exactOptional(numberInRange(0, 1)),
  change: v.exactOptional(v.picklist(['pay', 'add'])),
  payees: v.exactOptional(listSchema(keySchema, LIMITS.keys, 1)),
  rush: v.exactOptional(
    v.strictObject({
      start: microsInRange(0, LIMITS.duration),
      end: microsInRange(0, LIMITS.duration),
      times: integerInRange(1, LIMITS.rush),
    }),
  ),
});
