/** Resolves a service's policy (rules that react to load and silent peers) into one replica's configuration. */
import { SECOND } from '../../model.ts';
import type { Micros, ReplicaId } from '../../model.ts';
import { replicasOn } from '../record.ts';
import type { RuleInForce } from './notes.ts';
import type { PolicyRule, PolicySettings } from './settings.ts';

const SILENT_AFTER: Micros = 300_000;

export interface Rule {
  readonly load: number | undefined;
  readonly late: number | undefined;
  /** Matches if at least `count` of the replicas in `among` have been silent for `after`. */
  readonly silent:
    | { readonly count: number; readonly among: readonly ReplicaId[]; readonly after: Micros }
    | undefined;
  readonly actions: RuleInForce;
}

export interface PolicyConfig {
  readonly every: Micros;
  /** Length of the window over which load and late replies are averaged, in evaluation intervals (`every`). */
  readonly intervals: number;
  readonly hold: Micros;
  readonly lateAfter: Micros;
  readonly peers: readonly ReplicaId[];
  readonly rules: readonly Rule[];
  /** Interval between health checks. Infinity if no policy rule tests for unresponsive peers (`silent`). */
  readonly healthCheckEvery: Micros;
  readonly watchesLate: boolean;
}

export const activeRules = (policy: PolicySettings | undefined): readonly PolicyRule[] =>
  policy && !policy.off ? policy.rules.filter(({ off }) => !off) : [];

/**
 * The interval between health checks: a third of the shortest failure-detection timeout (`silentAfter`), so that
 * reachable peers never time out.
 */
export const healthCheckInterval = (policy: PolicySettings | undefined): Micros =>
  Math.min(
    ...activeRules(policy).map(({ when }) =>
      when?.silent === undefined ? Infinity : Math.ceil((when.silentAfter ?? SILENT_AFTER) / 3),
    ),
  );

export function policyConfig(
  policy: PolicySettings,
  hosts: readonly string[],
  self: ReplicaId,
): PolicyConfig {
  const { every = SECOND, window = 2 * SECOND, hold = 0, lateAfter = 250_000 } = policy;
  const peers = [...hosts.keys()].filter((replica) => replica !== self);
  const resolve = (rule: PolicyRule): Rule => {
    const { when = {}, members, off: _off, hosts: _hosts, ...actions } = rule;
    const { load, late, silent, silentAfter: after = SILENT_AFTER } = when;
    const among = Array.isArray(silent) ? replicasOn(hosts, silent) : peers;
    const count = Array.isArray(silent) ? among.length : silent;
    return {
      load,
      late,
      silent: count === undefined ? undefined : { count, among, after },
      actions: { ...actions, ...(members && { members: replicasOn(hosts, members) }) },
    };
  };
  const rules = activeRules(policy)
    .filter((rule) => rule.hosts?.includes(hosts[self]!) ?? true)
    .map(resolve);
  return {
    every,
    intervals: Math.ceil(window / every),
    hold,
    lateAfter,
    peers,
    rules,
    healthCheckEvery: healthCheckInterval(policy),
    watchesLate: rules.some(({ late }) => late !== undefined),
  };
}
