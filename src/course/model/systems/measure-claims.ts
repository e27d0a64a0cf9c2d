/**
 * Measures the claims of a built-in system. A claim is an expected result, such as a range for the
 * availability under a given strategy.
 */
import { evaluateReading, createSimulationForReadings } from '../../../engine/reading/evaluate.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { runOfSystem, variantOf } from '../../../engine/systems/runs.ts';
import type {
  Claim,
  PolledCondition,
  SystemSetup,
  SystemRecord,
  SystemVariant,
} from '../../../engine/systems/system.ts';
import { leaderOf } from '../../../engine/simulation/leader.ts';

const POLLS_MAX = 10_000;

/**
 * Advances the run until the polled reading (a named measurement) equals `poll.equals`. Returns
 * false if the run ends first, or after `POLLS_MAX` polls.
 */
function runUntilPollMatches(
  { readings }: SystemRecord,
  run: Simulation,
  poll: PolledCondition,
): boolean {
  const end = Math.min(run.scenario.duration, run.now + POLLS_MAX * poll.every);
  while (evaluateReading(readings[poll.reading]!, run).value !== poll.equals) {
    if (run.now >= end) return false;
    run.runUntil(run.now + poll.every);
  }
  return true;
}

/**
 * Runs until the condition `when` holds, then crashes the leader. Returns false if the condition
 * never holds or there is no leader.
 */
function crashLeader(
  system: SystemRecord,
  run: Simulation,
  { service, when, restartAfter }: NonNullable<SystemVariant['crashLeader']>,
): boolean {
  if (!runUntilPollMatches(system, run, when)) return false;
  const host = leaderOf(run, service);
  const at = run.now + 1;
  if (host === null) return false;
  run.replay({ kind: 'crash', at, host });
  run.replay({ kind: 'restart', at: at + restartAfter, host });
  return true;
}

/**
 * Returns the earliest time at which measuring `claim` has to do something: crash the leader, poll
 * for a condition or read the result. Until then, several claims can share one simulation.
 */
function startOf(system: SystemRecord, claim: Claim): number {
  const { at = Infinity } = claim;
  const fault = variantOf(system, claim).crashLeader;
  return typeof at === 'object' ? (fault?.from ?? 0) : Math.min(at, fault?.from ?? at);
}

/**
 * Measures the value that `claim` predicts, or returns NaN if it cannot be measured. `begun` is the
 * simulation that several claims share, so it is not advanced.
 */
function valueOf(system: SystemRecord, claim: Claim, begun: Simulation): number {
  const { at = begun.scenario.duration } = claim;
  const fault = variantOf(system, claim).crashLeader;
  const run = fault || typeof at === 'object' ? begun.clone() : begun;
  if (fault && !crashLeader(system, run, fault)) return NaN;
  if (typeof at === 'object' && !runUntilPollMatches(system, run, at)) return NaN;
  if (fault && typeof at === 'number') {
    if (at < run.now) return NaN;
    run.runUntil(at);
  }
  return evaluateReading(system.readings[claim.reading]!, run).value ?? NaN;
}

const isSameSetup = (a: SystemSetup, b: SystemSetup): boolean =>
  a.variant === b.variant && a.strategy === b.strategy;

export const distinctSetups = (setups: readonly SystemSetup[]): SystemSetup[] =>
  setups.filter((setup, at) => setups.findIndex((other) => isSameSetup(setup, other)) === at);

/**
 * Simulates one `setup` of a system, and returns the value measured for each claim (expected
 * result), keyed by the claim's id.
 */
export function measureClaims(
  system: SystemRecord,
  setup: SystemSetup,
  seed: number,
): Map<string, number> {
  const claims = system.claims.filter((claim) => isSameSetup(claim, setup));
  const polls = [variantOf(system, setup).crashLeader?.when, ...claims.map(({ at }) => at)];
  const readings = [...claims, ...polls.filter((poll) => typeof poll === 'object')].map(
    ({ reading }) => system.readings[reading]!,
  );
  const run = createSimulationForReadings(runOfSystem(system, setup, seed), readings);
  const start = (claim: Claim): number => Math.min(startOf(system, claim), run.scenario.duration);
  const values = new Map<string, number>();
  for (const claim of claims.sort((a, b) => start(a) - start(b))) {
    run.runUntil(start(claim));
    values.set(claim.id, valueOf(system, claim, run));
  }
  return values;
}
