import type { Micros, ReplicaId } from '../../model.ts';
import type { ConsistencyLevelName } from '../../validation/level.ts';

/**
 * The measurements that a replica used to choose a policy rule. Only the measurements that the
 * policy needs are set.
 */
export interface PolicyMeasurements {
  readonly load?: number;
  readonly late?: number;
  readonly silent?: readonly ReplicaId[];
}

/** The name and actions of the policy rule that is active at a replica. */
export interface ActivePolicyRule {
  readonly id: string;
  readonly read?: ConsistencyLevelName | number;
  readonly write?: ConsistencyLevelName | number;
  readonly refuse?: true;
  readonly members?: readonly ReplicaId[];
  readonly takeover?: true;
  readonly delay?: Micros;
}

/** Returns a replica's active policy rule, or null if no rule is active or the replica is down. */
export const activePolicyRuleOf = (state: object | undefined): ActivePolicyRule | null =>
  state && 'policy' in state ? (state.policy as { rule: ActivePolicyRule | null }).rule : null;

/**
 * Reports that a replica's active policy rule changed. If `rule` is null, the service's own
 * settings apply again.
 */
export interface PolicyNote {
  readonly kind: 'policy-changed';
  readonly rule: ActivePolicyRule | null;
  readonly seen: PolicyMeasurements;
}

/**
 * A keep-alive message. A replica sends it to each peer to which it has sent nothing else recently.
 * A peer that receives nothing at all can then assume a fault.
 */
export interface HealthCheck {
  readonly kind: 'health-check';
}

export type PolicyTimer = 'policy' | 'health-check';
