import * as v from 'valibot';
import { unknown } from '../validation/checks.ts';
import type { ValidationFailure } from '../validation/checks.ts';
import {
  id,
  integer,
  key,
  listSchema,
  micros,
  number,
  shortTextSchema,
  word,
} from '../validation/fields.ts';
import type { Entries } from '../validation/fields.ts';
import { LIMITS } from '../validation/limits.ts';
import { isFields } from '../validation/spelling.ts';
import type { Why } from '../model.ts';
import { mode } from '../scenario/schema.ts';
import type { Scenario } from '../scenario/types.ts';
import { matches } from './select.ts';
import { READING_UNITS, COUNTED_INVARIANTS, OPERATION_MEASURES, POLICY_VERDICTS } from './types.ts';
import type { Measure, OtherRun, MeasureParameters, Reading, Readings } from './types.ts';

/** The maximum number of measurements that one metric may combine, for example in a sum. */
export const MEASURES_MAX = 32;

const REASONS: readonly Why[] = [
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
const time = micros(0, LIMITS.duration);
const moment = v.union([v.picklist(['partition', 'heal', 'crash']), time], 'time');
const amount = integer(-LIMITS.money, LIMITS.money);
export const names = optional(
  v.lazy((data) =>
    Array.isArray(data) ? listSchema(shortTextSchema, LIMITS.clients, 1) : shortTextSchema,
  ),
);

const keys = { service: names, key: names };
const replicas = { ...keys, host: names };
const calls = optional(listSchema(word, LIMITS.settings, 1));
export const filter = {
  ...replicas,
  site: names,
  client: names,
  payee: names,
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
  stage: names,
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

const oneKey = { service: word, key };
const policyHosts = { service: names, host: names };
const discrepancy = { ...keys, kind, above: optional(amount) };
const CAUSES = ['concurrent-lww', 'skew', 'mode-switch', 'crash', 'rollback'] as const;

/**
 * The schema of each measure's parameters. Its type ensures that omitting a measure or a field does
 * not compile.
 */
const PARAMETER_SCHEMAS: { readonly [M in Measure]: Entries<MeasureParameters[M]> } = {
  ...(Object.fromEntries(OPERATION_MEASURES.map((measure) => [measure, filter])) as Record<
    (typeof OPERATION_MEASURES)[number],
    typeof filter
  >),
  latency: { ...filter, percentile: number(0, 100) },
  valueAge: { ...filter, percentile: number(0, 100) },
  lostWrites: { ...filter, cause: optional(v.picklist(CAUSES)) },
  erased: { ...filter, cause: optional(v.picklist(CAUSES)) },
  prepared: { ...filter, participant: names },
  completionTime: { ...filter, since: optional(moment) },
  stored: replicas,
  siblings: replicas,
  replicas: {
    ...replicas,
    holding: optional(v.union([amount, listSchema(shortTextSchema, LIMITS.keys)])),
    containing: optional(listSchema(shortTextSchema, LIMITS.keys, 1)),
  },
  lostMerges: { service: word },
  splitBrainTime: { service: optional(word) },
  replicationLag: { service: word, host: names },
  blocks: { service: word, forked: optional(v.boolean()) },
  largestSide: { service: word },
  readable: oneKey,
  displayed: { ...oneKey, host: id },
  missedWrites: { ...oneKey, host: id },
  debited: { ...oneKey, client: id },
  discrepancies: discrepancy,
  discrepancyAmount: discrepancy,
  covered: keys,
  postingDelay: keys,
  policyChanges: policyHosts,
  policyOscillations: policyHosts,
  policyVerdicts: { ...policyHosts, verdict: v.picklist(POLICY_VERDICTS), strategy: word },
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
  const otherRun: Entries<OtherRun> = { strategy: optional(word), mode: optional(mode) };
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
        of: parts(op === 'ratio' ? 2 : MEASURES_MAX),
        ...(op === 'times' && { priceOf: optional(word) }),
        ...more,
      }),
    ) as v.VariantOptions<'op'>,
  );
  return v.lazy((data) => (isFields(data) && 'op' in data ? operation : measurement));
}

const part: v.GenericSchema = readingWith({});
export const namedReading = readingWith({
  unit: v.picklist(READING_UNITS),
  price: optional(number(0, LIMITS.money)),
}) as v.GenericSchema as v.GenericSchema<unknown, Readings[string]>;

/**
 * Returns the ids in these scenarios that are valid for each of a metric's filter fields, such as
 * `service` or `key`.
 */
export function idsIn(scenarios: readonly Scenario[]): ReadonlyMap<string, readonly string[]> {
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

/** Rejects a metric that filters on an unknown name, since a typo would otherwise silently give 0. */
export function checkNames(
  fields: Reading | object,
  ids: ReturnType<typeof idsIn>,
  path: string,
): ValidationFailure | null {
  for (const [field, value] of Object.entries(fields)) {
    const known = ids.get(field);
    for (const [index, item] of [value as string].flat().entries()) {
      if (known && !known.some((id) => matches(item, id)))
        return unknown(field, item, `${path}.${field}`);
      const inner =
        field === 'of' && checkNames(item as unknown as Reading, ids, `${path}.of.${index}`);
      if (inner) return inner;
    }
  }
  return null;
}
