/**
 * Validates what the schema cannot: that ids exist and are unique, that ranges are ordered, and
 * that hosts are connected.
 */
import { SECOND } from '../../model.ts';
import {
  checkMinNotAboveMax,
  checkIds,
  fieldConflictFailure,
  unknownReferenceFailure,
} from '../../validation/checks.ts';
import type { ValidationFailure } from '../../validation/checks.ts';
import { checkLatency } from '../../validation/latency.ts';
import { LIMITS } from '../../validation/limits.ts';
import { validationFailure } from '../../validation/problem.ts';
import type { Problem } from '../../validation/problem.ts';
import { checkClients, checkCrowd, drivingWorkloadOf } from './clients.ts';
import { crowdServiceIdOf } from '../crowd.ts';
import { healthCheckInterval } from '../../protocol/policy/config.ts';
import { protocolSetup } from '../protocol-setup.ts';
import { checkInterventions } from './interventions.ts';
import { scenarioIdsOf } from './ids.ts';
import type { ScenarioIds } from './ids.ts';
import { PROTOCOL_RECORDS } from '../../protocol/index.ts';
import { resolveServices } from '../presets.ts';
import { ALL_MODES } from '../../protocol/modes.ts';
import { checkPayments } from './payments.ts';
import { checkServices } from './services.ts';
import type { ClassLatencies, Run, Scenario } from '../types.ts';
import { idsAbsentFromLayout, withoutAbsentTargets } from '../layout/absent.ts';
import { checkSymbolicTargets } from './meanings.ts';

/** Validation checks that do not rely on one another, so each can run even if another has found a problem. */
const CHECKS: readonly ((scenario: Scenario, names: ScenarioIds) => ValidationFailure | null)[] = [
  checkUnique,
  checkFibres,
  checkPaths,
  checkHosts,
  checkServices,
  checkPayments,
  checkClients,
  checkCrowd,
  checkCuts,
  checkInvariants,
  checkShown,
  (scenario, names) => checkInterventions(scenario.timeline, 'timeline', scenario, names),
];

export function checkReferences(scenario: Scenario): ValidationFailure | null {
  const names = scenarioIdsOf(scenario);
  for (const check of CHECKS) {
    const problem = check(scenario, names);
    if (problem) return problem;
  }
  // These two checks look up ids, so they run only once all references are valid.
  return checkReach(scenario) ?? checkTraffic(scenario);
}

/**
 * Like `checkReferences`, but returns the first problem of every check instead of stopping at the
 * first problem.
 */
export function allReferenceProblems(scenario: Scenario): readonly Problem[] {
  const names = scenarioIdsOf(scenario);
  const found = CHECKS.flatMap((check) => check(scenario, names)?.problem ?? []);
  if (found.length > 0) return found;
  return [checkReach(scenario), checkTraffic(scenario)].flatMap(
    (failure) => failure?.problem ?? [],
  );
}

export function checkRunReferences(run: Run, scenario: Scenario): ValidationFailure | null {
  const absent = idsAbsentFromLayout(scenario, run);
  const played = run.interventions.map((intervention) =>
    withoutAbsentTargets(intervention, absent),
  );
  const names = scenarioIdsOf(scenario);
  return (
    checkInterventions(played, 'interventions', scenario, names) ??
    checkSymbolicTargets(run.interventions, scenario, absent)
  );
}

function checkUnique(scenario: Scenario): ValidationFailure | null {
  for (const list of ['sites', 'fibres', 'hosts', 'clients', 'cuts', 'timeline'] as const) {
    const seen = new Set<string>();
    for (const [index, { id }] of scenario[list].entries()) {
      if (id === undefined) continue;
      if (seen.has(id)) return validationFailure('duplicate', `${list}.${index}.id`, { id });
      seen.add(id);
    }
  }
  return null;
}

function checkFibres(scenario: Scenario, names: ScenarioIds): ValidationFailure | null {
  for (const [index, fibre] of scenario.fibres.entries()) {
    const path = `fibres.${index}`;
    if (!names.sites.has(fibre.a)) return unknownReferenceFailure('site', fibre.a, `${path}.a`);
    if (!names.sites.has(fibre.b)) return unknownReferenceFailure('site', fibre.b, `${path}.b`);
    if (fibre.a === fibre.b) return fieldConflictFailure(`${path}.b`, 'same', `${path}.a`);
    const problem =
      checkLatency(fibre.latency, `${path}.latency`) ??
      (fibre.reverse && checkLatency(fibre.reverse, `${path}.reverse`)) ??
      checkClasses(fibre.classes, `${path}.classes`);
    if (problem) return problem;
  }
  return null;
}

function checkClasses(classes: ClassLatencies | undefined, path: string): ValidationFailure | null {
  for (const [name, latency] of Object.entries(classes ?? {})) {
    const problem = checkLatency(latency, `${path}.${name}`);
    if (problem) return problem;
  }
  return null;
}

function checkPaths(scenario: Scenario, names: ScenarioIds): ValidationFailure | null {
  const seen = new Set<string>();
  for (const [index, { from, to, latency, classes }] of (scenario.paths ?? []).entries()) {
    const path = `paths.${index}`;
    if (!names.sites.has(from)) return unknownReferenceFailure('site', from, `${path}.from`);
    if (!names.sites.has(to)) return unknownReferenceFailure('site', to, `${path}.to`);
    if (from === to) return fieldConflictFailure(`${path}.to`, 'same', `${path}.from`);
    if (seen.has(`${from}+${to}`))
      return validationFailure('duplicate', path, { id: `${from} ${to}` });
    seen.add(`${from}+${to}`);
    const problem =
      checkLatency(latency, `${path}.latency`) ?? checkClasses(classes, `${path}.classes`);
    if (problem) return problem;
  }
  return null;
}

function checkInvariants({ invariants = [], strategies = {} }: Scenario): ValidationFailure | null {
  const guarantors = new Set<string>([...ALL_MODES, ...Object.keys(strategies)]);
  for (const [index, { guaranteedIn }] of invariants.entries()) {
    const unknownAt = guaranteedIn.findIndex((guarantor) => !guarantors.has(guarantor));
    if (unknownAt < 0) continue;
    return unknownReferenceFailure(
      'mode',
      guaranteedIn[unknownAt]!,
      `invariants.${index}.guaranteedIn.${unknownAt}`,
    );
  }
  return null;
}

function checkShown({ shown, services }: Scenario): ValidationFailure | null {
  if (!shown) return null;
  const service = Object.hasOwn(services, shown.service) ? services[shown.service] : undefined;
  if (!service) return unknownReferenceFailure('service', shown.service, 'shown.service');
  return Object.hasOwn(service.initial, shown.key)
    ? checkMinNotAboveMax(shown.window?.since, shown.window?.until, 'shown.window', [
        'since',
        'until',
      ])
    : unknownReferenceFailure('key', shown.key, 'shown.key');
}

function checkHosts(scenario: Scenario, names: ScenarioIds): ValidationFailure | null {
  for (const [index, host] of scenario.hosts.entries()) {
    if (!names.sites.has(host.site))
      return unknownReferenceFailure('site', host.site, `hosts.${index}.site`);
    const problem = host.disk && checkLatency(host.disk, `hosts.${index}.disk`);
    if (problem) return problem;
  }
  return null;
}

function checkCuts(scenario: Scenario, names: ScenarioIds): ValidationFailure | null {
  for (const [index, cut] of scenario.cuts.entries()) {
    const path = `cuts.${index}`;
    const problem = checkIds(cut.fibres, names.fibres, 'fibre', `${path}.fibres`);
    if (problem) return problem;
    if (cut.where && cut.where.length !== cut.fibres.length) {
      return fieldConflictFailure(`${path}.where`, 'lengths', `${path}.fibres`);
    }
    if (cut.oneWay && cut.groups.length === 0)
      return validationFailure('missing', `${path}.groups.0`);
    for (const [side, group] of cut.groups.entries()) {
      const at = `${path}.groups.${side}`;
      if (group.hosts.length === 0 && (!group.sites || cut.oneWay))
        return validationFailure('out-of-range', `${at}.hosts`, { expected: 'some', received: 0 });
      const stray =
        checkIds(group.hosts, names.hosts, 'host', `${at}.hosts`) ??
        checkIds(group.sites ?? [], names.sites, 'site', `${at}.sites`);
      if (stray) return stray;
    }
  }
  return null;
}

/**
 * Checks that, with no fibres cut, each service's hosts are connected and each client can reach its
 * host.
 */
function checkReach(scenario: Scenario): ValidationFailure | null {
  const siteOf = new Map(scenario.hosts.map((host) => [host.id, host.site]));
  const reachedFrom = reachOf(scenario);
  for (const [id, service] of Object.entries(scenario.services)) {
    const reached = reachedFrom(siteOf.get(service.hosts[0]!)!);
    const stranded = service.hosts.findIndex((host) => !reached.has(siteOf.get(host)!));
    if (stranded >= 0) {
      const path = `services.${id}.hosts.${stranded}`;
      return validationFailure('unreachable', path, { id: service.hosts[stranded]! });
    }
  }
  for (const [index, { site, host }] of scenario.clients.entries()) {
    if (!reachedFrom(siteOf.get(host)!).has(site)) {
      return validationFailure('unreachable', `clients.${index}.host`, { id: host });
    }
  }
  return null;
}

function reachOf({ sites, fibres }: Scenario): (site: string) => ReadonlySet<string> {
  const neighbours = new Map<string, string[]>(sites.map((site) => [site.id, []]));
  for (const { a, b } of fibres) {
    neighbours.get(a)?.push(b);
    neighbours.get(b)?.push(a);
  }
  const components = new Map<string, ReadonlySet<string>>();
  return (start) => {
    const known = components.get(start);
    if (known) return known;
    const reached = new Set([start]);
    for (const site of reached) {
      for (const next of neighbours.get(site)!) reached.add(next);
    }
    for (const site of reached) components.set(site, reached);
    return reached;
  };
}

/** Rejects scenarios whose estimated messages per second, from heartbeats and requests, exceed the limit. */
function checkTraffic(scenario: Scenario): ValidationFailure | null {
  let traffic = 0;
  const check = (path: string, perSecond: number): ValidationFailure | null => {
    traffic += perSecond;
    return traffic > LIMITS.traffic
      ? validationFailure('too-busy', path, { limit: LIMITS.traffic })
      : null;
  };
  const perRequest = new Map<string, number>();
  for (const service of resolveServices(scenario)) {
    const { id, protocol, hosts } = service;
    const record = PROTOCOL_RECORDS[protocol]!;
    const pairs = hosts.length * (hosts.length - 1);
    const setup = protocolSetup(service, scenario);
    const own = record.traffic?.(setup);
    perRequest.set(id, own?.perRequest ?? 2 * hosts.length);
    const problem =
      check(
        `services.${id}.${protocol}.heartbeat`,
        ((own?.perHeartbeat ?? pairs) * SECOND) / record.heartbeat(setup),
      ) ??
      check(
        `services.${id}.policy`,
        (pairs * SECOND) / healthCheckInterval(service.settings.policy),
      );
    if (problem) return problem;
  }
  for (const [index, client] of scenario.clients.entries()) {
    const schedule = drivingWorkloadOf(scenario, client);
    if (!schedule) continue;
    const problem = check(
      `clients.${index}.${client.workload ? 'workload.gapMin' : 'follows'}`,
      (perRequest.get(client.service)! * SECOND * (schedule.rush?.times ?? 1)) / schedule.gapMin,
    );
    if (problem) return problem;
  }
  const { crowd } = scenario;
  if (!crowd) return null;
  const messages = perRequest.get(crowdServiceIdOf(scenario, crowd))!;
  return check('crowd.gapMin', (crowd.size * messages * SECOND) / crowd.gapMin);
}
