import {
  checkIds,
  fieldConflictFailure,
  unknownReferenceFailure,
} from '../../validation/checks.ts';
import type { ValidationFailure } from '../../validation/checks.ts';
import { LIMITS } from '../../validation/limits.ts';
import { validationFailure } from '../../validation/problem.ts';
import { checkChange, needsReplicatedLog, holdsOnlyNumbers } from '../key-operations.ts';
import type { ScenarioIds } from './ids.ts';
import { checkPolicyMode } from './policies.ts';
import { serialLevelIn } from '../serial.ts';
import { parseSetInterventionPath, LOSS_PROBABILITY_SCALE } from '../set-path.ts';
import type { SettableProperty } from '../set-path.ts';
import type { Intervention, MessageSelector, Scenario } from '../types.ts';

export function checkInterventions(
  interventions: readonly (Intervention | null)[],
  list: string,
  scenario: Scenario,
  names: ScenarioIds,
): ValidationFailure | null {
  for (const [index, intervention] of interventions.entries()) {
    const problem =
      intervention && checkIntervention(intervention, `${list}.${index}`, scenario, names);
    if (problem) return problem;
  }
  return null;
}

function checkIntervention(
  intervention: Intervention,
  path: string,
  scenario: Scenario,
  names: ScenarioIds,
): ValidationFailure | null {
  switch (intervention.kind) {
    case 'cut':
      if (intervention.where && intervention.where.length !== intervention.fibres.length) {
        return fieldConflictFailure(`${path}.where`, 'lengths', `${path}.fibres`);
      }
      return checkIds(intervention.fibres, names.fibres, 'fibre', `${path}.fibres`);
    case 'heal':
    case 'storm':
      return checkIds(intervention.fibres, names.fibres, 'fibre', `${path}.fibres`);
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'skew':
    case 'timeout':
      return names.hosts.has(intervention.host)
        ? null
        : unknownReferenceFailure('host', intervention.host, `${path}.host`);
    case 'block':
    case 'unblock':
    case 'hold':
    case 'release':
      return checkPairs(intervention.pairs, names, `${path}.pairs`);
    case 'set':
      return checkSet(intervention, names, path);
    case 'members':
    case 'takeover':
    case 'transfer': {
      const all = scenario.services[intervention.service]?.hosts;
      if (!all) return unknownReferenceFailure('service', intervention.service, `${path}.service`);
      if (intervention.kind !== 'members' && !all.includes(intervention.host))
        return unknownReferenceFailure('service-host', intervention.host, `${path}.host`);
      return checkIds(intervention.hosts ?? [], new Set(all), 'service-host', `${path}.hosts`);
    }
    case 'switch':
      return checkSwitch(scenario, intervention, path);
    case 'message':
      return checkMessage(intervention.message, `${path}.message`, names);
    case 'move':
    case 'invoke':
    case 'answer':
    case 'give-up':
    case 'resend':
      return checkClientAct(intervention, path, scenario, names);
  }
}

function checkPairs(
  pairs: readonly (readonly [string, string])[],
  names: ScenarioIds,
  path: string,
): ValidationFailure | null {
  const seen = new Set<string>();
  for (const [index, pair] of pairs.entries()) {
    const unknownHost = pair.findIndex((host) => !names.hosts.has(host));
    if (unknownHost >= 0)
      return unknownReferenceFailure('host', pair[unknownHost]!, `${path}.${index}.${unknownHost}`);
    const [from, to] = pair;
    if (from === to)
      return fieldConflictFailure(`${path}.${index}.1`, 'same', `${path}.${index}.0`);
    const name = `${from}+${to}`;
    if (seen.has(name))
      return validationFailure('duplicate', `${path}.${index}`, { id: `${from} ${to}` });
    seen.add(name);
  }
  return null;
}

function checkMessage(
  { between, serves }: MessageSelector,
  path: string,
  names: ScenarioIds,
): ValidationFailure | null {
  if (serves && !names.clients.has(serves.client)) {
    return unknownReferenceFailure('client', serves.client, `${path}.serves.client`);
  }
  return between ? checkIds(between, names.hosts, 'host', `${path}.between`) : null;
}

function checkSet(
  { path: field, value }: Extract<Intervention, { kind: 'set' }>,
  names: ScenarioIds,
  path: string,
): ValidationFailure | null {
  const target = parseSetInterventionPath(field);
  if (target === null) {
    const parameters = { expected: 'set-path', received: JSON.stringify(field) };
    return validationFailure('out-of-range', `${path}.path`, parameters);
  }
  const [known, what] =
    target.what === 'disk' ? ([names.hosts, 'host'] as const) : ([names.fibres, 'fibre'] as const);
  if (target.what !== 'rate' && !known.has(target.id))
    return unknownReferenceFailure(what, target.id, `${path}.path`);
  const expected = unmetExpectation(target.what, value);
  if (expected === null) return null;
  return validationFailure('out-of-range', `${path}.value`, { expected, received: value });
}

function checkClientAct(
  intervention: Extract<Intervention, { client: string }>,
  path: string,
  scenario: Scenario,
  names: ScenarioIds,
): ValidationFailure | null {
  const client = names.clients.get(intervention.client);
  if (client === undefined)
    return unknownReferenceFailure('client', intervention.client, `${path}.client`);
  const service = scenario.services[client.service];
  if (intervention.kind === 'move') {
    return service?.hosts.includes(intervention.host)
      ? null
      : unknownReferenceFailure('service-host', intervention.host, `${path}.host`);
  }
  if (intervention.kind === 'answer') {
    return intervention.replyValue === undefined || (service && holdsOnlyNumbers(service))
      ? null
      : fieldConflictFailure(`${path}.replyValue`, 'either', `services.${client.service}.keys`);
  }
  if (intervention.kind !== 'invoke') return null;
  const asked = intervention.request;
  if (!service || !Object.hasOwn(service.initial, asked.key))
    return unknownReferenceFailure('key', asked.key, `${path}.request.key`);
  if (asked.kind === 'check') return null;
  return checkChange(service, asked.key, asked.change, `${path}.request.change`);
}

/** Returns an error code that names what was expected if `value` is invalid, and null otherwise. */
function unmetExpectation(what: SettableProperty, value: number): string | null {
  if (what === 'loss') {
    const isShare =
      value >= 0 &&
      value <= 1 &&
      Math.round(value * LOSS_PROBABILITY_SCALE) / LOSS_PROBABILITY_SCALE === value;
    return isShare ? null : 'share';
  }
  if (what === 'rate') {
    if (!Number.isInteger(value)) return 'integer';
    return value < 0 ? '>=0' : value > LIMITS.rate ? `<=${LIMITS.rate}` : null;
  }
  const isDelay = Number.isInteger(value) && value >= 0 && value <= LIMITS.latency;
  return isDelay
    ? null
    : value > LIMITS.latency
      ? `<=${LIMITS.latency} µs`
      : value < 0
        ? '>=0 µs'
        : 'µs';
}

/** Checks that the service exists and can switch mode. A service whose data needs a replicated log cannot switch. */
function checkSwitch(
  { services }: Scenario,
  { service: id, mode }: Extract<Intervention, { kind: 'switch' }>,
  path: string,
): ValidationFailure | null {
  const service = services[id];
  if (!service) return unknownReferenceFailure('service', id, `${path}.service`);
  if (needsReplicatedLog(service))
    return fieldConflictFailure(`${path}.service`, 'either', `services.${id}.keys`);
  if (!serialLevelIn(service, mode))
    return checkPolicyMode(service, `services.${id}`, mode, `${path}.mode`);
  return fieldConflictFailure(`${path}.mode`, 'serial-switch', `services.${id}.write`);
}
