/** What interventions may name and say, beyond their shape. */
import { checkIds, contradiction, unknown } from '../format/checks.ts';
import type { Refused } from '../format/checks.ts';
import { LIMITS } from '../format/limits.ts';
import { refused } from '../format/problem.ts';
import { checkChange, needsLog, tellsNumbers } from './acts.ts';
import type { Names } from './names.ts';
import { parseSetPath, SHARES } from './set-path.ts';
import type { SetWhat } from './set-path.ts';
import type { Intervention, MessageName, Scenario } from './types.ts';

/** Of a timeline, or of the acts of a run: the first that names what is not there. */
export function checkInterventions(
  interventions: readonly Intervention[],
  list: string,
  scenario: Scenario,
  names: Names,
): Refused | null {
  for (const [index, intervention] of interventions.entries()) {
    const problem = checkIntervention(intervention, `${list}.${index}`, scenario, names);
    if (problem) return problem;
  }
  return null;
}

function checkIntervention(
  act: Intervention,
  path: string,
  scenario: Scenario,
  names: Names,
): Refused | null {
  switch (act.kind) {
    case 'cut':
      if (act.where && act.where.length !== act.fibres.length) {
        return contradiction(`${path}.where`, 'lengths', `${path}.fibres`);
      }
      return checkIds(act.fibres, names.fibres, 'fibre', `${path}.fibres`);
    case 'heal':
    case 'storm':
      return checkIds(act.fibres, names.fibres, 'fibre', `${path}.fibres`);
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'skew':
      return names.hosts.has(act.host) ? null : unknown('host', act.host, `${path}.host`);
    case 'block':
    case 'unblock':
    case 'hold':
    case 'release':
      return checkPairs(act.pairs, names, `${path}.pairs`);
    case 'set':
      return checkSet(act, names, path);
    case 'members': {
      const hosts = scenario.services[act.service]?.hosts;
      if (!hosts) return unknown('service', act.service, `${path}.service`);
      return checkIds(act.hosts, new Set(hosts), 'service-host', `${path}.hosts`);
    }
    case 'switch':
      return checkSwitch(scenario, act.service, `${path}.service`);
    case 'message':
      return checkMessage(act.message, `${path}.message`, names);
    case 'move':
    case 'invoke':
    case 'answer':
      return checkClientAct(act, path, scenario, names);
  }
}

/** Each a pair of two hosts, and none named twice. */
function checkPairs(
  pairs: readonly (readonly [string, string])[],
  names: Names,
  path: string,
): Refused | null {
  const seen = new Set<string>();
  for (const [index, pair] of pairs.entries()) {
    const stranger = pair.findIndex((host) => !names.hosts.has(host));
    if (stranger >= 0) return unknown('host', pair[stranger]!, `${path}.${index}.${stranger}`);
    const [from, to] = pair;
    if (from === to) return contradiction(`${path}.${index}.1`, 'same', `${path}.${index}.0`);
    const name = `${from}+${to}`;
    if (seen.has(name)) return refused('duplicate', `${path}.${index}`, { id: `${from} ${to}` });
    seen.add(name);
  }
  return null;
}

function checkMessage(
  { between, serves }: MessageName,
  path: string,
  names: Names,
): Refused | null {
  if (serves && !names.clients.has(serves.client)) {
    return unknown('client', serves.client, `${path}.serves.client`);
  }
  return between ? checkIds(between, names.hosts, 'host', `${path}.between`) : null;
}

function checkSet(
  { path: field, value }: Extract<Intervention, { kind: 'set' }>,
  names: Names,
  path: string,
): Refused | null {
  const target = parseSetPath(field);
  if (target === null) {
    const parameters = { expected: 'set-path', received: JSON.stringify(field) };
    return refused('out-of-range', `${path}.path`, parameters);
  }
  const [known, what] =
    target.what === 'disk' ? ([names.hosts, 'host'] as const) : ([names.fibres, 'fibre'] as const);
  if (!known.has(target.id)) return unknown(what, target.id, `${path}.path`);
  const expected = misfit(target.what, value);
  if (expected === null) return null;
  return refused('out-of-range', `${path}.value`, { expected, received: value });
}

function checkClientAct(
  act: Extract<Intervention, { kind: 'invoke' | 'move' | 'answer' }>,
  path: string,
  scenario: Scenario,
  names: Names,
): Refused | null {
  const client = names.clients.get(act.client);
  if (client === undefined) return unknown('client', act.client, `${path}.client`);
  const service = scenario.services[client.service];
  if (act.kind === 'move') {
    return service?.hosts.includes(act.host)
      ? null
      : unknown('service-host', act.host, `${path}.host`);
  }
  if (act.kind === 'answer') {
    return act.tells === undefined || (service && tellsNumbers(service))
      ? null
      : contradiction(`${path}.tells`, 'either', `services.${client.service}.keys`);
  }
  const asked = act.act;
  if (!service || !Object.hasOwn(service.initial, asked.key))
    return unknown('key', asked.key, `${path}.act.key`);
  if (asked.kind === 'check') return null;
  return checkChange(service, asked.key, asked.change, `${path}.act.change`);
}

/** A code of what a setting takes, for who wrote another; null = it fits. */
function misfit(what: SetWhat, value: number): string | null {
  if (what === 'loss') {
    const isShare = value >= 0 && value <= 1 && Math.round(value * SHARES) / SHARES === value;
    return isShare ? null : 'share';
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

/** What keeps each change by itself keeps its log. */
function checkSwitch({ services }: Scenario, id: string, path: string): Refused | null {
  const service = services[id];
  if (!service) return unknown('service', id, path);
  return needsLog(service) ? contradiction(path, 'either', `services.${id}.keys`) : null;
}
