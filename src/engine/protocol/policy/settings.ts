import * as v from 'valibot';
import type { Micros } from '../../model.ts';
import {
  idSchema,
  integerInRange,
  levelOrCountSchema,
  listSchema,
  microsInRange,
  numberInRange,
  identifierSchema,
} from '../../validation/fields.ts';
import type { ConsistencyLevelName } from '../../validation/level.ts';
import { LIMITS } from '../../validation/limits.ts';
import type { AreTypesIdentical } from '../../validation/same-type.ts';

/** The condition under which a policy rule matches. Each field is a minimum, and all must be met. */
interface RuleCondition {
  /** Client requests per second that reach this replica. */
  load?: number;
  /** The fraction of this replica's requests to its peers that were not answered within `lateAfter`. */
  late?: number;
  /**
   * A number of peers, or a list of hosts. The condition is met if at least that many peers, or all
   * the listed hosts, have sent nothing for the duration `silentAfter`.
   */
  silent?: number | string[];
  silentAfter?: Micros;
}

export interface PolicyRule {
  id: string;
  off?: boolean;
  /** The hosts whose replicas follow the rule. By default, all replicas follow it. */
  hosts?: string[];
  /** If absent, the rule always matches. */
  when?: RuleCondition;
  read?: ConsistencyLevelName | number;
  write?: ConsistencyLevelName | number;
  /** If set, the replica refuses every client request while the rule is active. */
  refuse?: true;
  /**
   * The hosts that should be the voters. When the rule becomes active, the replica asks its
   * protocol to change the membership to these hosts. A scenario can ask for the same change at a
   * fixed time, with the `members` intervention.
   */
  members?: string[];
  /**
   * If set, the replica makes itself leader without an election, `delay` after the rule becomes active. The new voters
   * are this replica and any `members`.
   */
  takeover?: true;
  delay?: Micros;
}

export interface PolicySettings {
  off?: boolean;
  /** How often each replica evaluates the rules. */
  every?: Micros;
  /** The time window over which a replica averages its request rate (`load`) and late replies (`late`). */
  window?: Micros;
  /** The minimum time for which a replica holds on to its active rule before changing it again. */
  hold?: Micros;
  lateAfter?: Micros;
  rules: PolicyRule[];
}

const optional = v.exactOptional;
/** A duration in an adaptive policy. The limits (30 ms to 60 s) bound the policy's CPU and memory cost. */
const interval = microsInRange(30_000, 60_000_000);
const hosts = listSchema(idSchema, LIMITS.hosts, 1);

const rule = v.strictObject({
  id: identifierSchema,
  off: optional(v.boolean()),
  hosts: optional(hosts),
  when: optional(
    v.strictObject({
      load: optional(numberInRange(0, LIMITS.rate)),
      late: optional(numberInRange(0, 1)),
      silent: optional(v.union([integerInRange(1, LIMITS.hosts), hosts])),
      silentAfter: optional(microsInRange(30_000, LIMITS.timer)),
    }),
  ),
  read: optional(levelOrCountSchema),
  write: optional(levelOrCountSchema),
  refuse: optional(v.literal(true)),
  members: optional(hosts),
  takeover: optional(v.literal(true)),
  delay: optional(microsInRange(0, LIMITS.timer)),
});

export const policySchema = v.strictObject({
  off: optional(v.boolean()),
  every: optional(interval),
  window: optional(interval),
  hold: optional(microsInRange(0, LIMITS.timer)),
  lateAfter: optional(interval),
  rules: listSchema(rule, LIMITS.rules, 1),
});

true satisfies AreTypesIdentical<v.InferOutput<typeof policySchema>, PolicySettings>;
