/** A service's policy as a scenario writes it. README.md describes each field. */
import * as v from 'valibot';
import type { Micros } from '../../model.ts';
import {
  id,
  integer,
  levelOrCount,
  listSchema,
  micros,
  number,
  word,
} from '../../validation/fields.ts';
import type { ConsistencyLevelName } from '../../validation/level.ts';
import { LIMITS } from '../../validation/limits.ts';
import type { Same } from '../../validation/same-type.ts';

/** Each field is a lower bound, and all must hold. */
export interface RuleCondition {
  /** Client requests a second that reach this replica. */
  load?: number;
  /** The share of its requests to other replicas that had no reply within `lateAfter`. */
  late?: number;
  /** Replicas that it has not heard for `silentAfter`: any so many, or all of those on these hosts. */
  silent?: number | string[];
  silentAfter?: Micros;
}

export interface PolicyRule {
  id: string;
  off?: boolean;
  /** The hosts whose replicas follow the rule. Default: all. */
  hosts?: string[];
  /** Absent: the rule always fits. */
  when?: RuleCondition;
  read?: ConsistencyLevelName | number;
  write?: ConsistencyLevelName | number;
  /** Refuses every client request while the rule is in force. */
  refuse?: true;
  /** Asks for these voters when the rule comes into force, as the intervention `members` does. */
  members?: string[];
  /** Takes over when the rule comes into force, with `members` or alone, and serves after `delay`. */
  takeover?: true;
  delay?: Micros;
}

export interface PolicySettings {
  off?: boolean;
  /** How often each replica evaluates the rules. */
  every?: Micros;
  /** The time over which `load` and `late` are averaged. */
  window?: Micros;
  /** The least time between two changes at a replica. */
  hold?: Micros;
  lateAfter?: Micros;
  rules: PolicyRule[];
}

const optional = v.exactOptional;
/** Lower and upper bounds keep the number of timers, health checks and stored intervals small. */
const interval = micros(30_000, 60_000_000);
const hosts = listSchema(id, LIMITS.hosts, 1);

const rule = v.strictObject({
  id: word,
  off: optional(v.boolean()),
  hosts: optional(hosts),
  when: optional(
    v.strictObject({
      load: optional(number(0, LIMITS.rate)),
      late: optional(number(0, 1)),
      silent: optional(v.union([integer(1, LIMITS.hosts), hosts])),
      silentAfter: optional(micros(30_000, LIMITS.timer)),
    }),
  ),
  read: optional(levelOrCount),
  write: optional(levelOrCount),
  refuse: optional(v.literal(true)),
  members: optional(hosts),
  takeover: optional(v.literal(true)),
  delay: optional(micros(0, LIMITS.timer)),
});

export const policySchema = v.strictObject({
  off: optional(v.boolean()),
  every: optional(interval),
  window: optional(interval),
  hold: optional(micros(0, LIMITS.timer)),
  lateAfter: optional(interval),
  rules: listSchema(rule, LIMITS.rules, 1),
});

true satisfies Same<v.InferOutput<typeof policySchema>, PolicySettings>;
