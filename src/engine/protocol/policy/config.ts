/**
 * Converts a service's policy into the configuration of one replica. A policy is a list of rules
 * that change a replica's behaviour in reaction to load or to unresponsive peers.
 */
import { SECOND } from '../../model.ts';
import type { Micros, ReplicaId } from '../../model.ts';
import { replicaIdsOnHosts } from '../record.ts';
import type { ActivePolicyRule } from './notes.ts';
import type { PolicyRule, PolicySettings } from './settings.ts';

const SILENT_AFTER: Micros = 300_000;

export interface ResolvedPolicyRule {
  readonly minRequestsPerSecond: number | undefined;
  readonly minLateShare: number | undefined;
  /**
   * A condition that matches if at least `count` of the replicas in `among` have sent nothing for
   * the duration `after`.
   */
  readonly silent:
    | { readonly count: number; readonly among: readonly ReplicaId[]; readonly after: Micros }
    | undefined;
  readonly actions: ActivePolicyRule;
}

export interface PolicyConfig {
  readonly evaluationInterval: Micros;
  /**
   * Length of the window over which load and late replies are averaged, in evaluation intervals (`evaluationInterval`).
   */
  readonly windowIntervals: number;
  readonly minTimeBetweenChanges: Micros;
  readonly lateAfter: Micros;
  readonly peers: readonly ReplicaId[];
  readonly rules: readonly ResolvedPolicyRule[];
  /**
   * The interval between health checks. It is Infinity if no policy rule tests for unresponsive
   * peers (`silent`).
   */
  readonly healthCheckInterval: Micros;
  readonly tracksLateReplies: boolean;
}

/** Returns the policy's rules that are not switched off. */
export const enabledPolicyRules = (policy: PolicySettings | undefined): readonly PolicyRule[] =>
  policy && !policy.off ? policy.rules.filter(({ off }) => !off) : [];

/**
 * Returns the interval between health checks (keep-alive messages). It is a third of the shortest
 * `silentAfter`, the time after which a rule counts a peer as silent. A reachable peer is therefore
 * never mistaken for a silent one.
 */
export const healthCheckInterval = (policy: PolicySettings | undefined): Micros =>
  Math.min(
    ...enabledPolicyRules(policy).map(({ when }) =>
      when?.silent === undefined ? Infinity : Math.ceil((when.silentAfter ?? SILENT_AFTER) / 3),
    ),
  );

export function policyConfig(
  policy: PolicySettings,
  hosts: readonly string[],
  self: ReplicaId,
): PolicyConfig {
  const {
    every: evaluationInterval = SECOND,
    window = 2 * SECOND,
    hold: minTimeBetweenChanges = 0,
    lateAfter = 250_000,
  } = policy;
  const peers = [...hosts.keys()].filter((replica) => replica !== self);
  const resolve = (rule: PolicyRule): ResolvedPolicyRule => {
    const { when = {}, members, off: _off, hosts: _hosts, ...actions } = rule;
    const {
      load: minRequestsPerSecond,
      late: minLateShare,
      silent,
      silentAfter: after = SILENT_AFTER,
    } = when;
    const among = Array.isArray(silent) ? replicaIdsOnHosts(hosts, silent) : peers;
    const count = Array.isArray(silent) ? among.length : silent;
    return {
      minRequestsPerSecond,
      minLateShare,
      silent: count === undefined ? undefined : { count, among, after },
      actions: { ...actions, ...(members && { members: replicaIdsOnHosts(hosts, members) }) },
    };
  };
  const rules = enabledPolicyRules(policy)
    .filter((rule) => rule.hosts?.includes(hosts[self]!) ?? true)
    .map(resolve);
  return {
    evaluationInterval,
    windowIntervals: Math.ceil(window / evaluationInterval),
    minTimeBetweenChanges,
    lateAfter,
    peers,
    rules,
    healthCheckInterval: healthCheckInterval(policy),
    tracksLateReplies: rules.some(({ minLateShare }) => minLateShare !== undefined),
  };
}
