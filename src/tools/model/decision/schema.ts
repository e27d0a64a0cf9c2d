import * as v from 'valibot';
import { FAILURE_FAMILIES } from '../survival/table.ts';
import {
  integerInRange,
  listSchema,
  microsInRange,
  numberInRange,
  titleSchema,
} from '../../../engine/validation/fields.ts';
import { LIMITS } from '../../../engine/validation/limits.ts';
import { validationSuccess } from '../../../engine/validation/problem.ts';
import type { Parsed } from '../../../engine/validation/problem.ts';
import { parseShape } from '../../../engine/validation/shape.ts';
import { normalizeSpelling } from '../../../engine/validation/spelling.ts';
import { DECISION_DATA_KINDS, DECISION_LEVELS, DECISION_LIMITS } from './decision.ts';
import { DEFAULT_DECISION, DEFAULT_SITE, HOURS_A_YEAR } from './decision.ts';
import type { DecisionFile } from './decision.ts';

/**
 * Returns a schema for an object of optional numbers from `least` to `most`, with defaults from
 * `usual`.
 */
const numbers = (usual: Readonly<Record<string, number>>, least: number, most: number) =>
  v.exactOptional(
    v.strictObject(
      Object.fromEntries(
        Object.entries(usual).map(([name, value]) => [
          name,
          v.exactOptional(numberInRange(least, name.endsWith('Percent') ? 100 : most), value),
        ]),
      ),
    ),
    usual,
  );

const site = v.strictObject({
  id: titleSchema,
  replicas: v.exactOptional(integerInRange(0, DECISION_LIMITS.replicas), DEFAULT_SITE.replicas),
  rate: v.exactOptional(numberInRange(0, DECISION_LIMITS.rate), DEFAULT_SITE.rate),
  inIndia: v.exactOptional(v.boolean()),
});

const roundTrip = v.union([
  numberInRange(0, DECISION_LIMITS.roundTripMs),
  v.null(),
  v.literal('estimate'),
]);

const schema = v.strictObject({
  version: v.literal(1),
  kind: v.literal('decision'),
  data: v.exactOptional(v.picklist(DECISION_DATA_KINDS), DEFAULT_DECISION.data),
  deadline: v.exactOptional(
    microsInRange(DECISION_LIMITS.deadlineMin, DECISION_LIMITS.deadline),
    DEFAULT_DECISION.deadline,
  ),
  sites: listSchema(site, DECISION_LIMITS.sites),
  roundTripsMs: v.exactOptional(
    listSchema(listSchema(roundTrip, DECISION_LIMITS.sites), DECISION_LIMITS.sites),
  ),
  levels: v.exactOptional(
    listSchema(v.picklist(DECISION_LEVELS), LIMITS.strategies),
    DEFAULT_DECISION.levels,
  ),
  allPairs: v.exactOptional(v.boolean(), false),
  keepInIndia: v.exactOptional(v.boolean()),
  keys: v.exactOptional(integerInRange(1, DECISION_LIMITS.keys)),
  machine: numbers(DEFAULT_DECISION.machine, 1, DECISION_LIMITS.rate),
  ownMachine: v.exactOptional(v.boolean()),
  survive: v.exactOptional(v.picklist(FAILURE_FAMILIES)),
  hours: numbers(DEFAULT_DECISION.hours, 0, HOURS_A_YEAR),
  hoursFor: v.exactOptional(
    v.strictObject({
      sites: integerInRange(1, DECISION_LIMITS.sites),
      sitesWithReplicas: integerInRange(1, DECISION_LIMITS.sites),
    }),
  ),
  prices: numbers(DEFAULT_DECISION.prices, 0, LIMITS.money),
});

/** Validates each field separately, without cross-field checks, and fills in the defaults. */
export function parseDecisionFile(data: unknown): Parsed<DecisionFile> {
  const parsed = parseShape(schema, normalizeSpelling(schema, data));
  return parsed.ok ? validationSuccess(parsed.value as unknown as DecisionFile) : parsed;
}
