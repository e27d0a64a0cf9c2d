/**
 * Simulates one test run of a user's protocol (a trial), checks it against a challenge's goals, and
 * shrinks it if it fails. A trial consists only of ordinary interventions, so anybody who opens the
 * run sees the same failure.
 */
import type { CloneableObserver, ReplicaView } from '../../../engine/kernel/ports.ts';
import type { Micros } from '../../../engine/model.ts';
import { ProtocolError } from '../../../engine/protocol/custom/problem.ts';
import type { ProtocolProblem } from '../../../engine/protocol/custom/problem.ts';
import type { CustomState } from '../../../engine/protocol/custom/types.ts';
import { createSimulation } from '../../../engine/run/create.ts';
import type { Intervention, Run, Scenario } from '../../../engine/scenario/types.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { shrinkList } from '../swarm/shrink.ts';
import { runAndDetectNoProgress } from './calm.ts';
import type { FaultFreePeriod } from './calm.ts';
import type { GoalFailure, ChallengeGoal } from './goals.ts';
import { RaftSafetyChecker } from '../../../engine/measure/raft-safety.ts';
import type { RaftProperty } from '../../../engine/measure/raft-safety.ts';
import { timeLimitsOf } from './schedules.ts';
import type { ScheduleStep } from './schedules.ts';

/** A run to simulate, and the checks to apply to it. */
export interface ChallengeTrial {
  /** The run without its interventions, which are in `steps`. */
  readonly run: Run;
  readonly steps: readonly ScheduleStep[];
  /**
   * The time at which the goals are checked. By default this is when the last request's deadline
   * has passed.
   */
  readonly until?: Micros;
  /** A fault-free period to append after `until`, in which the replicas must make progress. */
  readonly calm?: FaultFreePeriod;
  readonly goals: readonly ChallengeGoal[];
  readonly properties: readonly RaftProperty[];
}

/**
 * The result of simulating a trial. `failure` is a missed goal or violated property, and `problem`
 * is an error in the user's code.
 */
export interface TrialResult {
  readonly run: Run;
  readonly simulation: Simulation;
  readonly safety: RaftSafetyChecker;
  readonly failure?: GoalFailure | undefined;
  readonly problem?: ProtocolProblem;
}

function observerOf(
  safety: RaftSafetyChecker,
  replicas: () => readonly ReplicaView[],
): CloneableObserver {
  let last: unknown;
  return {
    clone: () => observerOf(safety.clone(), replicas),
    stepped(now, slot, { kind }) {
      const { declared } = replicas()[slot]!.state as CustomState;
      if (declared && declared !== last) safety.observe(slot, now, declared, kind === 'started');
      last = declared;
    },
  };
}

/**
 * Returns the run's first violation of Raft's safety, if the challenge counts it as a failure.
 *
 * In the early stages of the Raft course, even a correct solution can lose committed entries. The
 * user has not yet written the rules that keep such an entry in every later leader's log. These
 * stages therefore leave some properties out of `properties`, and a violation of those is excused.
 *
 * Two cases are not excused, because the missing rules do not explain them:
 * - The committed entry was never stored on a majority.
 * - A replica dropped entries that conflicted with nothing.
 */
export function raftFailureOf(safety: RaftSafetyChecker, properties: readonly RaftProperty[]) {
  const { violations, hasLostReplication } = safety;
  const excusesNothing = hasLostReplication && properties.includes('log-matching');
  const raft = violations.find(
    ({ property, at }) =>
      at === violations[0]!.at && (excusesNothing || properties.includes(property)),
  );
  return raft && ({ kind: raft.property, others: [], raft } satisfies GoalFailure);
}

/**
 * Simulates a trial and checks its goals. The simulation stops at the first violation of Raft's
 * safety, or when the user's code throws.
 */
export function playTrial({
  run: blank,
  steps,
  until,
  calm,
  goals,
  properties,
}: ChallengeTrial): TrialResult {
  const interventions = steps.flat().toSorted((a, b) => a.at - b.at);
  const lastRequest = interventions.findLast(({ kind }) => kind === 'invoke');
  const { deadline } = timeLimitsOf(blank.scenario as Scenario);
  const end = until ?? (lastRequest?.at ?? 0) + deadline;
  const calmFor = calm ? calm.timeouts * calm.timeout : 0;
  const duration = Math.max(until ?? 0, interventions.at(-1)?.at ?? 0) + calmFor + deadline;
  const run = { ...blank, scenario: { ...(blank.scenario as Scenario), duration }, interventions };
  const safety = new RaftSafetyChecker(run.scenario.hosts.length);
  const simulation = createSimulation(run, {
    chronicle: false,
    observers: (replicas) => (properties.length > 0 ? [observerOf(safety, replicas)] : []),
  });
  const advance = (to: Micros): boolean => {
    while (simulation.now < to && safety.violations.length === 0)
      simulation.runUntil(Math.min(to, simulation.nextAt()));
    return safety.violations.length === 0;
  };
  // Use the simulation's list of interventions instead of the trial's, because a fault-free period
  // adds interventions of its own.
  const played = () => ({
    run: { ...run, interventions: simulation.run.interventions },
    simulation,
    safety,
  });
  let stuck: GoalFailure | undefined;
  try {
    if (advance(end) && calm && runAndDetectNoProgress(simulation, calm, advance))
      stuck = { kind: 'stuck', others: [], calm };
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return { ...played(), problem: error.problem };
  }
  const failure =
    safety.violations.length > 0
      ? raftFailureOf(safety, properties)
      : (goals.flatMap((goal) => goal(simulation, safety) ?? [])[0] ?? stuck);
  return { ...played(), failure };
}

/** Returns the time at which the failure becomes visible. */
export function failureTimeOf({ simulation, failure }: Omit<TrialResult, 'safety'>): Micros {
  if (!failure?.operation) return simulation.now;
  return Math.max(...[failure.operation, ...failure.others].map(({ finishedAt }) => finishedAt));
}

/** The most runs and events that may be simulated while a failing run is minimised. */
export interface ShrinkLimits {
  readonly runs: number;
  readonly events: number;
}

const outcomeOf = ({ failure, problem }: TrialResult): string | undefined =>
  problem ? `${problem.cause} ${problem.line}` : failure?.kind;

/**
 * Splits each fault on several pairs of replicas into one step per pair, so that shrinking can
 * remove single pairs.
 */
const splitByPair = (steps: readonly ScheduleStep[]): ScheduleStep[] =>
  steps.flatMap((step): ScheduleStep[] => {
    const [only] = step;
    if (step.length > 1 || !only || !('pairs' in only)) return [step];
    return only.pairs.map((pair) => [{ ...only, pairs: [pair] }]);
  });

/** Merges adjacent faults of the same kind and time again, which reverses `splitByPair`. */
function joinPairs(steps: readonly ScheduleStep[]): ScheduleStep[] {
  const joined: Intervention[][] = [];
  for (const step of steps) {
    const [own] = step;
    const last = joined.at(-1)?.[0];
    const isAlike = own!.kind === last?.kind && own!.at === last.at;
    if (isAlike && 'pairs' in own! && 'pairs' in last && step.length === 1)
      joined[joined.length - 1] = [{ ...last, pairs: [...last.pairs, ...own.pairs] }];
    else joined.push([...step]);
  }
  return joined;
}

/**
 * Removes as many steps as possible while the run still fails in the same way, and returns the
 * smallest failing run. It stops early if it reaches the limit on runs or on events.
 */
export function shrinkTrial(
  trial: ChallengeTrial,
  first: TrialResult,
  limits: ShrinkLimits,
): TrialResult {
  let smallest = first;
  let events = 0;
  const stillFails = (steps: readonly ScheduleStep[]): boolean => {
    if (events > limits.events) return false;
    const played = playTrial({ ...trial, steps: joinPairs(steps) });
    events += played.simulation.events;
    if (outcomeOf(played) !== outcomeOf(first)) return false;
    smallest = played;
    return true;
  };
  // If the trial ends with a liveness test (`calm`), first try removing all steps. The liveness
  // test itself isolates some replicas, which is often enough to cause the stall.
  if (trial.calm && stillFails([])) return smallest;
  const earlier = trial.steps.filter(([start]) => start!.at <= failureTimeOf(first));
  const fewer = shrinkList(stillFails(earlier) ? earlier : trial.steps, stillFails, limits.runs);
  if (splitByPair(fewer).length > fewer.length)
    shrinkList(splitByPair(fewer), stillFails, limits.runs / 4);
  return smallest;
}
