import * as v from 'valibot';
import { idSchema, keySchema, microsInRange } from './fields.ts';
import { LIMITS } from './limits.ts';

const moment = microsInRange(0, LIMITS.duration);

/**
 * The schema of the service, key and time window that a scenario or a lesson's step shows on
 * screen.
 */
export const displayedScopeSchema = v.strictObject({
  service: idSchema,
  key: keySchema,
  window: v.exactOptional(v.strictObject({ since: moment, until: v.exactOptional(moment) })),
});
