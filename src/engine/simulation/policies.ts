/**
 * Connects the services' policies to a run. A policy is a list of rules that change a replica's
 * behaviour under load or faults (see protocol/policy/).
 */
import { PolicyLog } from '../event-log/policy-log.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import type { Protocol, ProtocolTypes } from '../model.ts';
import { PROTOCOL_RECORDS } from '../protocol/index.ts';
import { activePolicyRuleOf } from '../protocol/policy/notes.ts';
import { createPolicyWrapper } from '../protocol/policy/policy.ts';
import type { BasicProtocolRecord } from '../protocol/record.ts';
import { hasPolicy } from '../scenario/references/policies.ts';
import type { Scenario, ServiceSettings } from '../scenario/types.ts';

/**
 * The engine's hooks for policies. They wrap a protocol in its service's rules, and log the rule
 * changes.
 */
export const policySupport = {
  wrap: (protocol: Protocol<ProtocolTypes>, service: ServiceSettings): Protocol<ProtocolTypes> =>
    hasPolicy(service)
      ? createPolicyWrapper(
          protocol,
          service.policy!,
          service.hosts,
          PROTOCOL_RECORDS[protocol.name]?.withLevels,
        )
      : protocol,

  observers: ({ services }: Scenario): PolicyLog[] =>
    Object.values(services).some(hasPolicy) ? [new PolicyLog()] : [],

  Log: PolicyLog,

  /**
   * Returns `record` with an `abilities` function that takes the active policy rules into account.
   * That function predicts which replicas can read and write.
   */
  inForce(record: BasicProtocolRecord, replicas: readonly ReplicaView[]): BasicProtocolRecord {
    const { abilities } = record;
    const rules = replicas.map(({ state }) => activePolicyRuleOf(state));
    if (!abilities || rules.every((rule) => rule === null)) return record;
    return {
      ...record,
      abilities: (setup, key, joined) =>
        joined.map((replica, index) => {
          const { read = setup.read, write = setup.write, refuse } = rules[replica] ?? {};
          if (refuse) return { read: false, write: false };
          return abilities({ ...setup, read, write }, key, joined)[index]!;
        }),
    };
  },
};
