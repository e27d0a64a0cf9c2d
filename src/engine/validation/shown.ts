import * as v from 'valibot';
import { id, key, micros } from './fields.ts';
import { LIMITS } from './limits.ts';

const moment = micros(0, LIMITS.duration);

/**
 * The schema of the service, key and time window that a scenario or a lesson's step shows on
 * screen.
 */
export const shownData = v.strictObject({
  service: id,
  key,
  window: v.exactOptional(v.strictObject({ since: moment, until: v.exactOptional(moment) })),
});
