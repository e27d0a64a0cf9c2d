/** Validates services' adaptive consistency policies (protocol/policy/) and connects them to a run. */
import { PolicyLog } from '../event-log/policy-log.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import type { Protocol, ProtocolTypes } from '../model.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import { activeRules } from '../protocol/policy/config.ts';
import { ruleOf, createPolicyWrapper } from '../protocol/policy/policy.ts';
import type { PolicyRule } from '../protocol/policy/settings.ts';
import type { ProtocolRecord, ProtocolSetup, RunningRecord } from '../protocol/record.ts';
import { checkIds, fieldConflict } from '../validation/checks.ts';
import type { ValidationFailure } from '../validation/checks.ts';
import { isSerial } from '../validation/level.ts';
import { refused } from '../validation/problem.ts';
import { modePreset } from './presets.ts';
import { serialLevelIn } from './serial.ts';
import type { Mode, Scenario, ServiceSettings } from './types.ts';

const RECORDS: Readonly<Record<string, ProtocolRecord>> = PROTOCOLS;

export const hasPolicy = ({ policy }: ServiceSettings): boolean => activeRules(policy).length > 0;

export const policies = {
  wrap: (protocol: Protocol<ProtocolTypes>, service: ServiceSettings): Protocol<ProtocolTypes> =>
    hasPolicy(service)
      ? createPolicyWrapper(
          protocol,
          service.policy!,
          service.hosts,
          RECORDS[protocol.name]?.withLevels,
        )
      : protocol,

  observers: ({ services }: Scenario): PolicyLog[] =>
    Object.values(services).some(hasPolicy) ? [new PolicyLog()] : [],

  Log: PolicyLog,

  /** Wraps the protocol's `powers` function (which replicas can read and write) to apply the active policy rules. */
  inForce(record: RunningRecord, replicas: readonly ReplicaView[]): RunningRecord {
    const { powers } = record;
    const rules = replicas.map(({ state }) => ruleOf(state));
    if (!powers || rules.every((rule) => rule === null)) return record;
    return {
      ...record,
      powers: (setup, key, joined) =>
        joined.map((replica, index) => {
          const { read = setup.read, write = setup.write, refuse } = rules[replica] ?? {};
          if (refuse) return { read: false, write: false };
          return powers({ ...setup, read, write }, key, joined)[index]!;
        }),
    };
  },
};

/** If the policy rule cannot work in `mode`, returns the offending field and the kind of conflict. Otherwise null. */
function conflictOf(rule: PolicyRule, service: ServiceSettings, mode: Mode) {
  const record = RECORDS[modePreset(mode).protocol]!;
  const level = (['read', 'write'] as const).find((field) => rule[field] !== undefined);
  if (level && !record.withLevels) return { field: level, how: 'no-levels' } as const;
  if (level && (isSerial(rule.read) || isSerial(rule.write) || serialLevelIn(service, mode)))
    return { field: level, how: 'serial-policy' } as const;
  const voters = (['takeover', 'members'] as const).find((field) => rule[field]);
  if (voters && !record.hasVoters) return { field: voters, how: 'no-voters' } as const;
  return null;
}

export const fitsPolicy = (service: ServiceSettings, mode: Mode): boolean =>
  activeRules(service.policy).every((rule) => !conflictOf(rule, service, mode));

/**
 * Checks that each active policy rule of `service` can work in `mode`. `path` and `modePath` locate the service and its
 * mode in the error message.
 */
export function checkPolicyMode(
  service: ServiceSettings,
  path: string,
  mode: Mode,
  modePath: string,
): ValidationFailure | null {
  for (const rule of activeRules(service.policy)) {
    const conflict = conflictOf(rule, service, mode);
    if (!conflict) continue;
    const index = service.policy!.rules.indexOf(rule);
    return fieldConflict(`${path}.policy.rules.${index}.${conflict.field}`, conflict.how, modePath);
  }
  return null;
}

function checkRule(rule: PolicyRule, hosts: readonly string[], path: string) {
  const { silent, silentAfter } = rule.when ?? {};
  const lists = { hosts: rule.hosts, members: rule.members, 'when.silent': silent };
  for (const [field, ids] of Object.entries(lists)) {
    const strange =
      Array.isArray(ids) && checkIds(ids, new Set(hosts), 'service-host', `${path}.${field}`);
    if (strange) return strange;
  }
  if (typeof silent === 'number' && silent >= hosts.length) {
    const parameters = { expected: `<=${hosts.length - 1}`, received: silent };
    return refused('out-of-range', `${path}.when.silent`, parameters);
  }
  if (rule.delay !== undefined && !rule.takeover) return refused('missing', `${path}.takeover`);
  return silentAfter !== undefined && silent === undefined
    ? refused('missing', `${path}.when.silent`)
    : null;
}

export function checkPolicy(
  service: ServiceSettings,
  setup: ProtocolSetup,
  path: string,
): ValidationFailure | null {
  const { policy, hosts, mode } = service;
  const rules = policy?.rules ?? [];
  const unsupported = checkPolicyMode(service, path, mode, `${path}.mode`);
  if (unsupported) return unsupported;
  for (const [index, rule] of rules.entries()) {
    const at = `${path}.policy.rules.${index}`;
    const { id, read = setup.read, write = setup.write } = rule;
    if (rules.findIndex((other) => other.id === id) < index)
      return refused('duplicate', `${at}.id`, { id });
    const isActive = activeRules(policy).includes(rule);
    const problem =
      checkRule(rule, hosts, at) ??
      (isActive ? RECORDS[modePreset(mode).protocol]!.check({ ...setup, read, write }, at) : null);
    if (problem) return problem;
  }
  return null;
}
