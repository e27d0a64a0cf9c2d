import * as v from 'valibot';
import { unknownReferenceFailure } from '../validation/checks.ts';
import type { ValidationFailure } from '../validation/checks.ts';
import {
  idSchema,
  integerInRange,
  keySchema,
  listSchema,
  microsInRange,
  numberInRange,
  shortTextSchema,
  identifierSchema,
} from '../validation/fields.ts';
import type { SchemaEntries } from '../validation/fields.ts';
import { LIMITS } from '../validation/limits.ts';
import { isRecordObject } from '../validation/spelling.ts';
import type { OutcomeReason } from '../model.ts';
import { modeSchema } from '../scenario/schema.ts';
import type { Scenario } from '../scenario/types.ts';
import { matchesNamePattern } from './select.ts';
import { READING_UNITS, COUNTED_INVARIANTS, OPERATION_MEASURES, POLICY_VERDICTS } from './types.ts';
import type { MeasureName, RerunOptions, MeasureParameters, Reading, Readings } from './types.ts';

/**
 * The maximum number of measurements that one reading (a named number measured from a run) may
 * combine, for example in a sum.
 */
export const MAX_MEASUREMENTS_PER_READING = 32;

const REASONS: readonly OutcomeReason[] = [
  'no-leader',
  'stepped-down',
  'no-quorum',
  'too-old',
  'timed-out',
  'overload',
  'mismatch',
  'insufficient',
  'partition-limit',
  'share-limit',
  'size-limit',
  'returned',
  'unsupported',
  'switched',
  'breaker-open',
  'policy',
  'replica-down',
];

const optional = v.exactOptional;
const time = microsInRange(0, LIMITS.duration);
const moment = v.union([v.picklist(['partition', 'heal', 'crash']), time], 'time');
const amount = integerInRange(-LIMITS.money, LIMITS.money);
export const namePatternsSchema = optional(
  v.lazy((data) =>
    Array.isArray(data) ? listSchema(shortTextSchema, LIMITS.clients, 1) : shortTextSchema,
  ),
);

const keys = { service: namePatternsSchema, key: namePatternsSchema };
const replicas = { ...keys, host: namePatternsSchema };
const calls = optional(listSchema(identifierSchema, LIMITS.settings, 1));
export const filterFieldSchemas = {
  ...replicas,
  site: namePatternsSchema,
  client: namePatternsSchema,
  payee: namePatternsSchema,
  operation: optional(v.picklist(['read', 'write'])),
  change: optional(v.picklist(['pay', 'add', 'act'])),
  manual: optional(v.boolean()),
  outcome: optional(v.picklist(['ok', 'declined', 'failed', 'unknown'])),
  reason: optional(v.picklist(REASONS)),
  from: optional(moment),
  to: optional(moment),
  last: optional(time),
  within: optional(time),
  above: optional(amount),
  stage: namePatternsSchema,
  calls,
  applied: calls,
  notApplied: calls,
  duplicated: calls,
  offline: optional(v.boolean()),
  minority: optional(v.boolean()),
  retried: optional(v.boolean()),
};
const kind = optional(
  v.picklist(['overdraft', 'lost', 'declined', 'unposted', 'unacknowledged', 'late']),
);

const oneKey = { service: identifierSchema, key: keySchema };
const policyHosts = { service: namePatternsSchema, host: namePatternsSchema };
const discrepancy = { ...keys, kind, above: optional(amount) };
const CAUSES = ['concurrent-lww', 'skew', 'mode-switch', 'crash', 'rollback'] as const;

/**
 * The schema of each measure's parameters. Its type ensures that omitting a measure or a field does
 * not compile.
 */
const PARAMETER_SCHEMAS: { readonly [M in MeasureName]: SchemaEntries<MeasureParameters[M]> } = {
  ...(Object.fromEntries(
    OPERATION_MEASURES.map((measure) => [measure, filterFieldSchemas]),
  ) as Record<(typeof OPERATION_MEASURES)[number], typeof filterFieldSchemas>),
  latency: { ...filterFieldSchemas, percentile: numberInRange(0, 100) },
  valueAge: { ...filterFieldSchemas, percentile: numberInRange(0, 100) },
  lostWrites: { ...filterFieldSchemas, cause: optional(v.picklist(CAUSES)) },
  erased: { ...filterFieldSchemas, cause: optional(v.picklist(CAUSES)) },
  prepared: { ...filterFieldSchemas, participant: namePatternsSchema },
  completionTime: { ...filterFieldSchemas, since: optional(moment) },
  stored: replicas,
  siblings: replicas,
  replicas: {
    ...replicas,
    holding: optional(v.union([amount, listSchema(shortTextSchema, LIMITS.keys)])),
    containing: optional(listSchema(shortTextSchema, LIMITS.keys, 1)),
  },
  lostMerges: { service: identifierSchema },
  splitBrainTime: { service: optional(identifierSchema) },
  replicationLag: { service: identifierSchema, host: namePatternsSchema },
  blocks: { service: identifierSchema, forked: optional(v.boolean()) },
  largestSide: { service: identifierSchema },
  readable: oneKey,
  displayed: { ...oneKey, host: idSchema },
  missedWrites: { ...oneKey, host: idSchema },
  debited: { ...oneKey, client: idSchema },
  discrepancies: discrepancy,
  discrepancyAmount: discrepancy,
  covered: keys,
  postingDelay: keys,
  policyChanges: policyHosts,
  policyOscillations: policyHosts,
  policyVerdicts: {
    ...policyHosts,
    verdict: v.picklist(POLICY_VERDICTS),
    strategy: identifierSchema,
  },
  moneyCreated: {},
  moneyInTransit: {},
  cancelledCreditSpent: {},
  partitionTime: {},
  waiting: { service: replicas.service },
  breaches: { invariant: v.picklist(COUNTED_INVARIANTS) },
  convergenceTime: { since: moment },
  elapsed: { since: moment },
};

function readingWith(more: v.ObjectEntries) {
  const otherRun: SchemaEntries<RerunOptions> = {
    strategy: optional(identifierSchema),
    mode: optional(modeSchema),
  };
  const measurement = v.variant(
    'measure',
    Object.entries(PARAMETER_SCHEMAS).map(([measure, entries]) =>
      v.strictObject({ measure: v.literal(measure), ...otherRun, ...entries, ...more }),
    ) as v.VariantOptions<'measure'>,
  );
  const parts = (most: number) =>
    v.pipe(
      v.array(v.lazy((data) => (typeof data === 'number' ? amount : part))),
      v.minLength(2),
      v.maxLength(most),
    );
  const operation = v.variant(
    'op',
    ['plus', 'minus', 'times', 'min', 'max', 'ratio'].map((op) =>
      v.strictObject({
        op: v.literal(op),
        of: parts(op === 'ratio' ? 2 : MAX_MEASUREMENTS_PER_READING),
        ...(op === 'times' && { priceOf: optional(identifierSchema) }),
        ...more,
      }),
    ) as v.VariantOptions<'op'>,
  );
  return v.lazy((data) => (isRecordObject(data) && 'op' in data ? operation : measurement));
}

const part: v.GenericSchema = readingWith({});
export const namedReadingSchema = readingWith({
  unit: v.picklist(READING_UNITS),
  price: optional(numberInRange(0, LIMITS.money)),
}) as v.GenericSchema as v.GenericSchema<unknown, Readings[string]>;

/**
 * Returns the ids in these scenarios that are valid for each of a reading's filter fields, such as
 * `service` or `key`.
 */
export function validIdsByFilterField(
  scenarios: readonly Scenario[],
): ReadonlyMap<string, readonly string[]> {
  const all = (of: (scenario: Scenario) => string[]) => [...new Set(scenarios.flatMap(of))];
  const service = all(({ services }) => Object.keys(services));
  const ofKeys = all(({ services }) =>
    Object.values(services).flatMap((s) => Object.keys(s.initial)),
  );
  return new Map(
    Object.entries({
      service,
      participant: service,
      key: ofKeys,
      payee: ofKeys,
      site: all(({ sites }) => sites.map(({ id }) => id)),
      host: all(({ hosts }) => hosts.map(({ id }) => id)),
      client: all(({ clients }) => clients.map(({ id }) => id)),
      strategy: all(({ strategies = {} }) => Object.keys(strategies)),
    }),
  );
}

/**
 * Rejects a reading that filters on an unknown name, since a typo would otherwise silently give 0.
 */
export function checkFilterNames(
  fields: Reading | object,
  ids: ReturnType<typeof validIdsByFilterField>,
  path: string,
): ValidationFailure | null {
  for (const [field, value] of Object.entries(fields)) {
    const known = ids.get(field);
    for (const [index, item] of [value as string].flat().entries()) {
      if (known && !known.some((id) => matchesNamePattern(item, id)))
        return unknownReferenceFailure(field, item, `${path}.${field}`);
      const inner =
        field === 'of' && checkFilterNames(item as unknown as Reading, ids, `${path}.of.${index}`);
      if (inner) return inner;
    }
  }
  return null;
}
