import type { Micros, ReplicaId } from '../../model.ts';
import type { ConsistencyLevelName } from '../../validation/level.ts';

/** What a replica saw when it evaluated its rules. A signal that none of them uses is absent. */
export interface Signals {
  readonly load?: number;
  readonly late?: number;
  readonly silent?: readonly ReplicaId[];
}

/** A rule's name and actions. */
export interface RuleInForce {
  readonly id: string;
  readonly read?: ConsistencyLevelName | number;
  readonly write?: ConsistencyLevelName | number;
  readonly refuse?: true;
  readonly members?: readonly ReplicaId[];
  readonly takeover?: true;
  readonly delay?: Micros;
}

/** Another rule has come into force at a replica. With `rule` null, the service's own settings apply again. */
export interface PolicyNote {
  readonly kind: 'policy-changed';
  readonly rule: RuleInForce | null;
  readonly seen: Signals;
}

/** Sent to a replica to which the protocol has sent nothing lately, so that silence means a fault. */
export interface HealthCheck {
  readonly kind: 'health-check';
}

export type PolicyTimer = 'policy' | 'health-check';
