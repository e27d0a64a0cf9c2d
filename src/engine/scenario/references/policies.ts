/** Validates services' adaptive consistency policies (protocol/policy/). */
import { PROTOCOL_RECORDS } from '../../protocol/index.ts';
import { enabledPolicyRules } from '../../protocol/policy/config.ts';
import type { PolicyRule } from '../../protocol/policy/settings.ts';
import type { ProtocolSetup } from '../../protocol/record.ts';
import { checkIds, fieldConflictFailure } from '../../validation/checks.ts';
import type { ValidationFailure } from '../../validation/checks.ts';
import { isSerialLevel } from '../../validation/level.ts';
import { validationFailure } from '../../validation/problem.ts';
import { modePreset } from '../presets.ts';
import { serialLevelIn } from '../serial.ts';
import type { Mode, ServiceSettings } from '../types.ts';

export const hasPolicy = ({ policy }: ServiceSettings): boolean =>
  enabledPolicyRules(policy).length > 0;

/**
 * Returns the offending field and the kind of conflict if the policy rule cannot work in `mode`.
 * Returns null otherwise.
 */
function conflictOf(rule: PolicyRule, service: ServiceSettings, mode: Mode) {
  const record = PROTOCOL_RECORDS[modePreset(mode).protocol]!;
  const level = (['read', 'write'] as const).find((field) => rule[field] !== undefined);
  if (level && !record.withLevels) return { field: level, how: 'no-levels' } as const;
  if (
    level &&
    (isSerialLevel(rule.read) || isSerialLevel(rule.write) || serialLevelIn(service, mode))
  )
    return { field: level, how: 'serial-policy' } as const;
  const voters = (['takeover', 'members'] as const).find((field) => rule[field]);
  if (voters && !record.hasVoters) return { field: voters, how: 'no-voters' } as const;
  return null;
}

/**
 * Returns true if a service can switch between two modes in the middle of a run. A replica keeps
 * its protocol settings for the whole run, so both modes must have the same preset settings.
 */
export const canSwitchMidRun = (from: Mode, to: Mode): boolean =>
  modePreset(from).settings === modePreset(to).settings;

export const isModeCompatibleWithPolicy = (service: ServiceSettings, mode: Mode): boolean =>
  enabledPolicyRules(service.policy).every((rule) => !conflictOf(rule, service, mode));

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
  if (!canSwitchMidRun(service.mode, mode))
    return fieldConflictFailure(modePath, 'either', `${path}.mode`);
  for (const rule of enabledPolicyRules(service.policy)) {
    const conflict = conflictOf(rule, service, mode);
    if (!conflict) continue;
    const index = service.policy!.rules.indexOf(rule);
    return fieldConflictFailure(
      `${path}.policy.rules.${index}.${conflict.field}`,
      conflict.how,
      modePath,
    );
  }
  return null;
}

function checkRule(rule: PolicyRule, hosts: readonly string[], path: string) {
  const { silent, silentAfter } = rule.when ?? {};
  const lists = { hosts: rule.hosts, members: rule.members, 'when.silent': silent };
  for (const [field, ids] of Object.entries(lists)) {
    const unknownId =
      Array.isArray(ids) && checkIds(ids, new Set(hosts), 'service-host', `${path}.${field}`);
    if (unknownId) return unknownId;
  }
  if (typeof silent === 'number' && silent >= hosts.length) {
    const parameters = { expected: `<=${hosts.length - 1}`, received: silent };
    return validationFailure('out-of-range', `${path}.when.silent`, parameters);
  }
  if (rule.delay !== undefined && !rule.takeover)
    return validationFailure('missing', `${path}.takeover`);
  return silentAfter !== undefined && silent === undefined
    ? validationFailure('missing', `${path}.when.silent`)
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
      return validationFailure('duplicate', `${at}.id`, { id });
    const isActive = enabledPolicyRules(policy).includes(rule);
    const problem =
      checkRule(rule, hosts, at) ??
      (isActive
        ? PROTOCOL_RECORDS[modePreset(mode).protocol]!.check({ ...setup, read, write }, at)
        : null);
    if (problem) return problem;
  }
  return null;
}
