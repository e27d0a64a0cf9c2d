import {
  fieldConflictFailure,
  checkMinNotAboveMax,
  unknownReferenceFailure,
} from '../../validation/checks.ts';
import { createPayeeLookup } from '../payees.ts';
import type { PayeeLookup } from '../payees.ts';
import type { ValidationFailure } from '../../validation/checks.ts';
import { checkLatency } from '../../validation/latency.ts';
import { LIMITS } from '../../validation/limits.ts';
import { validationFailure } from '../../validation/problem.ts';
import { checkWorkload } from '../key-operations.ts';
import { crowdServiceIdOf, crowdWallets } from '../crowd.ts';
import type { ScenarioIds } from './ids.ts';
import type { ClientSettings, Crowd, Scenario, ServiceSettings, Workload } from '../types.ts';

export function checkClients(scenario: Scenario, names: ScenarioIds): ValidationFailure | null {
  let operations = 0;
  const named = createPayeeLookup(scenario);
  for (const [index, client] of scenario.clients.entries()) {
    const path = `clients.${index}`;
    const problem = checkClient(scenario, names, client, path, named);
    if (problem) return problem;
    const schedule = drivingWorkloadOf(scenario, client);
    if (schedule === undefined) continue;
    operations += arrivals(scenario, schedule) * triesAt(scenario.services[client.service]!);
    if (operations > LIMITS.operations) {
      const field = client.workload ? 'workload' : 'follows';
      const parameters = { limit: LIMITS.operations, of: 'operations' };
      return validationFailure('too-large', `${path}.${field}`, parameters);
    }
  }
  return null;
}

const triesAt = ({ retry }: ServiceSettings): number => 1 + (retry?.backoff.length ?? 0);

/**
 * Returns the workload that determines when a client sends requests. A client that `follows`
 * another reads back that client's writes, so it is driven by that client's workload.
 */
export function drivingWorkloadOf(
  { clients }: Scenario,
  { workload, follows }: ClientSettings,
): Workload | undefined {
  return workload ?? (follows && clients.find(({ id }) => id === follows.client)?.workload);
}

function checkClient(
  scenario: Scenario,
  names: ScenarioIds,
  client: ClientSettings,
  path: string,
  named: PayeeLookup,
): ValidationFailure | null {
  if (!names.sites.has(client.site))
    return unknownReferenceFailure('site', client.site, `${path}.site`);
  if ((client.lon === undefined) !== (client.lat === undefined)) {
    return fieldConflictFailure(`${path}.lon`, 'together', `${path}.lat`);
  }
  if (!Object.hasOwn(scenario.services, client.service)) {
    return unknownReferenceFailure('service', client.service, `${path}.service`);
  }
  const service = scenario.services[client.service]!;
  if (!service.hosts.includes(client.host))
    return unknownReferenceFailure('service-host', client.host, `${path}.host`);
  if (client.key !== undefined && !Object.hasOwn(service.initial, client.key)) {
    return unknownReferenceFailure('key', client.key, `${path}.key`);
  }
  const problem =
    checkLatency(client.access, `${path}.access`) ?? checkFollows(scenario, client, path);
  if (problem || client.workload === undefined) return problem;
  const { workload } = client;
  const unknownKey = workload.keys.findIndex((key) => !Object.hasOwn(service.initial, key));
  if (unknownKey >= 0) {
    return unknownReferenceFailure(
      'key',
      workload.keys[unknownKey]!,
      `${path}.workload.keys.${unknownKey}`,
    );
  }
  const payee = workload.payees?.findIndex((key) => named(client.service, key).length === 0) ?? -1;
  if (payee >= 0) {
    return unknownReferenceFailure(
      'key',
      workload.payees![payee]!,
      `${path}.workload.payees.${payee}`,
    );
  }
  if (workload.weights !== undefined && workload.weights.length !== workload.keys.length) {
    return fieldConflictFailure(`${path}.workload.weights`, 'lengths', `${path}.workload.keys`);
  }
  return (
    checkWorkload(service, workload, `${path}.workload`) ??
    checkSchedule(workload, `${path}.workload`) ??
    checkMinNotAboveMax(workload.rush?.start, workload.rush?.end, `${path}.workload.rush`, [
      'start',
      'end',
    ])
  );
}

function checkFollows(
  { clients }: Scenario,
  { follows, workload, service }: ClientSettings,
  path: string,
): ValidationFailure | null {
  if (follows === undefined) return null;
  if (workload !== undefined)
    return fieldConflictFailure(`${path}.follows`, 'either', `${path}.workload`);
  const writer = clients.findIndex(({ id }) => id === follows.client);
  if (writer < 0)
    return unknownReferenceFailure('client', follows.client, `${path}.follows.client`);
  return clients[writer]!.service === service
    ? null
    : fieldConflictFailure(`${path}.service`, 'differ', `clients.${writer}.service`);
}

function arrivals(
  { duration }: Scenario,
  schedule: Pick<Workload, 'start' | 'end' | 'gapMin' | 'rush'>,
): number {
  const { start: from, end: to, times } = schedule.rush ?? { start: 0, end: 0, times: 1 };
  // Count requests up to the longest playable time, since a user may play past the scenario's duration.
  const end = Math.min(schedule.end ?? Infinity, Math.max(duration, LIMITS.played));
  const more = Math.max(0, to - from) * (times - 1);
  return (Math.max(0, end - schedule.start) + more) / schedule.gapMin;
}

/** Validates the scenario's `crowd`, its generated background clients. */
export function checkCrowd(scenario: Scenario, names: ScenarioIds): ValidationFailure | null {
  const { crowd, clients, services } = scenario;
  if (crowd === undefined) return null;
  const used = crowdServiceIdOf(scenario, crowd);
  if (!Object.hasOwn(services, used))
    return unknownReferenceFailure('service', used, 'crowd.service');
  const service = services[used]!;
  for (const [index, { site, host }] of (crowd.at ?? []).entries()) {
    if (!names.sites.has(site))
      return unknownReferenceFailure('site', site, `crowd.at.${index}.site`);
    if (!service.hosts.includes(host))
      return unknownReferenceFailure('service-host', host, `crowd.at.${index}.host`);
  }
  return (
    checkLatency(crowd.access, 'crowd.access') ??
    checkSchedule(crowd, 'crowd') ??
    // Clients that take turns pay once every `turns.gap`. That gap must be at least `gapMin`,
    // because the limits on operations and messages assume that no client sends faster.
    checkMinNotAboveMax(crowd.gapMin, crowd.turns?.gap, 'crowd', ['gapMin', 'turns.gap']) ??
    checkCrowdKey(crowd, service) ??
    checkCrowdSize(scenario, crowd, service, clients)
  );
}

/** Checks that the background clients' key accepts their payments. */
function checkCrowdKey(crowd: Crowd, service: ServiceSettings): ValidationFailure | null {
  const { key, turns } = crowd;
  if (key === undefined) return null;
  const readShare = turns ? 0 : crowd.readShare;
  const workload: Workload = { ...crowd, kind: 'open-loop', keys: [key], readShare };
  return (
    checkWorkload(service, workload, 'crowd') &&
    validationFailure('out-of-range', 'crowd.key', { expected: 'wallet', received: key })
  );
}

/** Checks that the background clients fit within the scenario limits. If not, the error says how many would fit. */
function checkCrowdSize(
  scenario: Scenario,
  crowd: Crowd,
  { initial }: ServiceSettings,
  clients: readonly ClientSettings[],
): ValidationFailure | null {
  const maxCrowdSize = LIMITS.clients - clients.length;
  if (crowd.size > maxCrowdSize)
    return validationFailure('too-large', 'crowd.size', { limit: maxCrowdSize, of: 'here' });
  const wallets = crowdWallets(crowd);
  const others = Object.keys(initial).filter((key) => !wallets.includes(key)).length;
  if (others + wallets.length > LIMITS.keys) {
    return validationFailure('too-large', 'crowd.keys', {
      limit: LIMITS.keys - others,
      of: 'here',
    });
  }
  const operations = clients.reduce((sum, client) => {
    const schedule = drivingWorkloadOf(scenario, client);
    return sum + (schedule ? arrivals(scenario, schedule) : 0);
  }, 0);
  const operationsPerClient =
    arrivals(scenario, crowd) * triesAt(scenario.services[crowdServiceIdOf(scenario, crowd)]!);
  if (operations + crowd.size * operationsPerClient <= LIMITS.operations) return null;
  const served = Math.max(0, Math.floor((LIMITS.operations - operations) / operationsPerClient));
  return validationFailure('too-large', 'crowd.size', { limit: served, of: 'here' });
}

function checkSchedule(
  schedule: Pick<Workload, 'gapMin' | 'gapMax' | 'payMin' | 'payMax' | 'start' | 'end'>,
  path: string,
): ValidationFailure | null {
  return (
    checkMinNotAboveMax(schedule.gapMin, schedule.gapMax, path, ['gapMin', 'gapMax']) ??
    checkMinNotAboveMax(schedule.payMin, schedule.payMax, path, ['payMin', 'payMax']) ??
    checkMinNotAboveMax(schedule.start, schedule.end, path, ['start', 'end'])
  );
}
