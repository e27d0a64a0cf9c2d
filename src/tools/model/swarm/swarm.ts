/**
 * The entry point of swarm testing. Each seed generates a random system with random faults
 * (`draw.ts`). The system is simulated, and checked against the properties that its settings
 * guarantee (`properties.ts`). A failing run can then be shrunk to the few faults that cause the
 * failure.
 */

import type { Micros } from '../../../engine/model.ts';
import { createSimulation } from '../../../engine/run/create.ts';
import { isBlockchainMode } from '../../../engine/scenario/presets.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';
import { RECOVERED_AT, generateSwarmRun } from './draw.ts';
import type { SwarmRun } from './draw.ts';
import { observeNakamoto } from './nakamoto/properties.ts';
import type { RandomRunProfile } from '../../../engine/bugs/profile.ts';
import type { SwarmObservation, SwarmProperty } from './property.ts';
import { applicableProperties } from './properties.ts';
import { findRaftEvidence } from './raft/evidence.ts';
import type { RaftEvidence } from './raft/evidence.ts';
import { RaftInvariants, observeRaft } from './raft/invariants.ts';
import { observeTendermint } from './tendermint/properties.ts';
import { shrinkList } from './shrink.ts';

export interface SwarmFailure {
  readonly seed: number;
  readonly property: string;
  readonly kind: SwarmProperty['kind'];
  readonly run: SwarmRun;
}

/**
 * Simulates the run and returns the first property that it violates (safety before liveness), or
 * null. If `only` is given, just the property with that name is checked.
 */
export function firstViolatedProperty(
  run: SwarmRun,
  only?: string,
  until?: Micros,
): SwarmProperty | null {
  const seen = observeRun(run);
  seen.simulation.runUntil(until ?? run.scenario.duration);
  const { properties, conditions } = applicableProperties(run.scenario);
  const asked = properties.filter(({ name }) => only === undefined || name === only);
  return asked.find((property) => !property.holds(seen, conditions)) ?? null;
}

function observeRun(run: SwarmRun): SwarmObservation {
  const invariants = new RaftInvariants();
  const broken = new Set<string>();
  const { mode, initial } = run.scenario.services['main']!;
  const simulation = createSimulation(run, {
    chronicle: false,
    observers: (replicas) => [
      observeRaft(invariants, replicas),
      ...(isBlockchainMode(mode)
        ? [observeTendermint(broken, replicas), observeNakamoto(broken, replicas, initial)]
        : []),
    ],
  });
  return { simulation, invariants, broken };
}

/** The precision, in microseconds, to which the time of a violation is located. */
const STEP = 20_000;

export interface SwarmViolation {
  readonly at: Micros;
  readonly evidence: RaftEvidence | null;
}

/**
 * Finds when the property was first violated, to within 20 ms. A liveness property is violated at
 * the time by which the system should have recovered.
 */
export function locateViolation({ run, property, kind }: SwarmFailure): SwarmViolation {
  const { properties, conditions } = applicableProperties(run.scenario);
  const asked = properties.find(({ name }) => name === property);
  if (kind === 'liveness' || !asked) return { at: RECOVERED_AT, evidence: null };
  const seen = observeRun(run);
  let at = 0;
  do seen.simulation.runUntil((at += STEP));
  while (at < run.scenario.duration && asked.holds(seen, conditions));
  return { at, evidence: findRaftEvidence(seen, property) };
}

/** Generates and checks the run for a seed. Returns null if no property is violated. */
export function checkSwarmSeed(
  seed: number,
  profile: RandomRunProfile,
  only?: string,
): SwarmFailure | null {
  const run = generateSwarmRun(seed, profile);
  const broken = firstViolatedProperty(run, only);
  return broken && { seed, property: broken.name, kind: broken.kind, run };
}

const TRIES = 200;

/**
 * Shrinks a failing run by removing groups of faults, largest first. A removal is kept only if the run still fails, and
 * no later than before.
 */
export function shrinkFailure(failure: SwarmFailure, most = TRIES): SwarmRun {
  const { property, run, kind } = failure;
  const { at: brokenAt } = locateViolation(failure);
  const until = kind === 'liveness' ? run.scenario.duration : brokenAt;
  const stillFails = (fewer: SwarmRun): boolean =>
    firstViolatedProperty(fewer, property, until) !== null;
  return shrinkFaults(run, brokenAt, stillFails, most);
}

/**
 * Shrinks a run that fails at `brokenAt` by removing faults as long as `stillFails` is true. The
 * final repair of all faults is always kept.
 */
export function shrinkFaults(
  run: SwarmRun,
  brokenAt: Micros,
  stillFails: (run: SwarmRun) => boolean,
  most = TRIES,
): SwarmRun {
  const whole = run.scenario;
  const repairedAt = whole.timeline.at(-1)?.at ?? 0;
  const repair = whole.timeline.filter(({ at }) => at >= repairedAt);
  const runOf = (faults: Readonly<Scenario['timeline']>): SwarmRun => ({
    ...run,
    scenario: { ...whole, timeline: [...faults, ...repair] },
  });
  // Before shrinking, drop all faults that come after the violation, because they cannot have
  // caused it.
  const faults = whole.timeline.filter(({ at }) => at < repairedAt && at <= brokenAt);
  return runOf(shrinkList(faults, (fewer) => stillFails(runOf(fewer)), most));
}
