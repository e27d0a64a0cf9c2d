/** From a system's record to its runs, and to what its claims measure in them. */
import { evaluate, simulationFor } from '../reading/evaluate.ts';
import { matches } from '../reading/select.ts';
import { assign } from '../scenario/assign.ts';
import { expandCrowd } from '../scenario/crowd.ts';
import type { Simulation } from '../scenario/simulation.ts';
import { STRATEGY } from '../scenario/strategies.ts';
import { ENGINE_REVISION } from '../scenario/types.ts';
import type { Run, Scenario, Setting } from '../scenario/types.ts';
import type { Claim, Poll, Setup, SystemRecord, Variant } from './system.ts';

function scenarioUnder(base: Scenario, { only, settings, timeline }: Variant): Scenario {
  let scenario = settings ? (JSON.parse(JSON.stringify(base)) as Scenario) : base;
  for (const { path, value } of settings ?? []) {
    if (assign(scenario, path, value as Setting['value'])) throw new Error(`no field ${path}`);
  }
  if (only) {
    // A crowd is filtered client by client.
    const { crowd: _, ...listed } = expandCrowd(scenario);
    scenario = listed;
  }
  const isKept = ({ service, site }: Scenario['clients'][number]): boolean =>
    matches(only?.service, service) && matches(only?.site, site);
  const gone = new Set(scenario.clients.filter((one) => !isKept(one)).map(({ id }) => id));
  return {
    ...scenario,
    services: Object.fromEntries(
      Object.entries(scenario.services).filter(([id]) => matches(only?.service, id)),
    ),
    clients: scenario.clients.filter(isKept),
    timeline: (timeline ?? scenario.timeline).filter(
      (one) => !('client' in one && gone.has(one.client)),
    ),
  };
}

export const variantOf = ({ variants }: SystemRecord, { variant }: Setup): Variant =>
  variant === undefined ? {} : variants[variant]!;

export const runOf = (system: SystemRecord, setup: Setup, seed: number): Run => ({
  scenario: scenarioUnder(system.scenario, variantOf(system, setup)),
  settings: setup.strategy === undefined ? [] : [{ path: STRATEGY, value: setup.strategy }],
  seed,
  interventions: [],
  engineRevision: ENGINE_REVISION,
});

const POLLS_MAX = 10_000;

/** Runs on until the reading has that value; false: the run ended first, or the polls ran out. */
function reach({ readings }: SystemRecord, run: Simulation, poll: Poll): boolean {
  const end = Math.min(run.scenario.duration, run.now + POLLS_MAX * poll.every);
  while (evaluate(readings[poll.reading]!, run).value !== poll.equals) {
    if (run.now >= end) return false;
    run.runUntil(run.now + poll.every);
  }
  return true;
}

/** False: the state was never reached, or the service had no leader then. */
function crashLeader(
  system: SystemRecord,
  run: Simulation,
  { service, when, restartAfter }: NonNullable<Variant['crashLeader']>,
): boolean {
  if (!reach(system, run, when)) return false;
  const index = Object.keys(run.scenario.services).indexOf(service);
  const leader = run.replicas.find(
    (one) => one.service === index && run.facts(one.slot)?.role === 'leader',
  );
  if (!leader) return false;
  const [host, at] = [run.scenario.hosts[leader.host]!.id, run.now + 1];
  run.replay({ kind: 'crash', at, host });
  run.replay({ kind: 'restart', at: at + restartAfter, host });
  return true;
}

/** Up to this time the claim's run is the plain run of its setup. */
export function startOf(system: SystemRecord, claim: Claim): number {
  const { at = Infinity } = claim;
  const fault = variantOf(system, claim).crashLeader;
  return typeof at === 'object' ? (fault?.from ?? 0) : Math.min(at, fault?.from ?? at);
}

/**
 * What a claim measures in its run, which has reached `startOf` and is left as it is. NaN, which lies in no
 * range: the reading has no value, or what the claim waits for did not happen.
 */
export function valueOf(system: SystemRecord, claim: Claim, begun: Simulation): number {
  const { at = begun.scenario.duration } = claim;
  const fault = variantOf(system, claim).crashLeader;
  const run = fault || typeof at === 'object' ? begun.clone() : begun;
  if (fault && !crashLeader(system, run, fault)) return NaN;
  if (typeof at === 'object' && !reach(system, run, at)) return NaN;
  if (fault && typeof at === 'number') {
    if (at < run.now) return NaN;
    run.runUntil(at);
  }
  return evaluate(system.readings[claim.reading]!, run).value ?? NaN;
}

const isSameSetup = (a: Setup, b: Setup): boolean =>
  a.variant === b.variant && a.strategy === b.strategy;

/** Each of them once, in their order. */
export const distinct = (setups: readonly Setup[]): Setup[] =>
  setups.filter((one, at) => setups.findIndex((other) => isSameSetup(one, other)) === at);

/** Simulates one setup with one seed, as far as its claims ask. Returns their values by id. */
export function measureClaims(
  system: SystemRecord,
  setup: Setup,
  seed: number,
): Map<string, number> {
  const claims = system.claims.filter((claim) => isSameSetup(claim, setup));
  const polls = [variantOf(system, setup).crashLeader?.when, ...claims.map(({ at }) => at)];
  const readings = [...claims, ...polls.filter((poll) => typeof poll === 'object')].map(
    ({ reading }) => system.readings[reading]!,
  );
  const run = simulationFor(runOf(system, setup, seed), readings);
  const start = (claim: Claim): number => Math.min(startOf(system, claim), run.scenario.duration);
  const values = new Map<string, number>();
  for (const claim of claims.sort((a, b) => start(a) - start(b))) {
    run.runUntil(start(claim));
    values.set(claim.id, valueOf(system, claim, run));
  }
  return values;
}
