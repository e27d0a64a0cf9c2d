/** Plays one run of a challenge from its interventions, judges it, and shrinks it if it fails. */
import type { Observer, ReplicaView } from '../../../engine/kernel/ports.ts';
import type { Micros } from '../../../engine/model.ts';
import { ProtocolError } from '../../../engine/protocol/custom/problem.ts';
import type { ProtocolProblem } from '../../../engine/protocol/custom/problem.ts';
import type { CustomState } from '../../../engine/protocol/custom/types.ts';
import { createSimulation } from '../../../engine/run/create.ts';
import type { Intervention, Run, Scenario } from '../../../engine/scenario/types.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { shrinkList } from '../swarm/shrink.ts';
import { staysStuck } from './calm.ts';
import type { Calm } from './calm.ts';
import type { Failure, Goal } from './goals.ts';
import { RaftSafety } from '../../../engine/measure/raft-safety.ts';
import type { RaftProperty } from '../../../engine/measure/raft-safety.ts';
import { timeLimitsOf } from './schedules.ts';
import type { Step } from './schedules.ts';

export interface Trial {
  /** Without interventions. */
  readonly run: Run;
  readonly steps: readonly Step[];
  /** When the goals are judged. By default, when the last request has timed out. */
  readonly until?: Micros;
  /** Follows `until`. */
  readonly calm?: Calm;
  readonly goals: readonly Goal[];
  readonly properties: readonly RaftProperty[];
}

export interface Played {
  readonly run: Run;
  readonly simulation: Simulation;
  readonly safety: RaftSafety;
  readonly failure?: Failure | undefined;
  readonly problem?: ProtocolProblem;
}

function observerOf(safety: RaftSafety, replicas: () => readonly ReplicaView[]): Observer {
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
 * An early stage does not ask for the rules that keep a committed entry in every later leader's log, so it excuses the
 * loss of one. It does not if the entry was never on a majority, or if a replica dropped entries for no reason.
 */
export function raftFailureOf(safety: RaftSafety, properties: readonly RaftProperty[]) {
  const { violations, hasLostReplication } = safety;
  const excusesNothing = hasLostReplication && properties.includes('log-matching');
  const raft = violations.find(
    ({ property, at }) =>
      at === violations[0]!.at && (excusesNothing || properties.includes(property)),
  );
  return raft && ({ kind: raft.property, others: [], raft } satisfies Failure);
}

export function play({ run: blank, steps, until, calm, goals, properties }: Trial): Played {
  const interventions = steps.flat().toSorted((a, b) => a.at - b.at);
  const lastRequest = interventions.findLast(({ kind }) => kind === 'invoke');
  const { deadline } = timeLimitsOf(blank.scenario as Scenario);
  const end = until ?? (lastRequest?.at ?? 0) + deadline;
  const calmFor = calm ? calm.timeouts * calm.timeout : 0;
  const duration = Math.max(until ?? 0, interventions.at(-1)?.at ?? 0) + calmFor + deadline;
  const run = { ...blank, scenario: { ...(blank.scenario as Scenario), duration }, interventions };
  const safety = new RaftSafety(run.scenario.hosts.length);
  const simulation = createSimulation(run, {
    chronicle: false,
    observers: (replicas) => (properties.length > 0 ? [observerOf(safety, replicas)] : []),
  });
  const advance = (to: Micros): boolean => {
    while (simulation.now < to && safety.violations.length === 0)
      simulation.runUntil(Math.min(to, simulation.nextAt()));
    return safety.violations.length === 0;
  };
  // A calm adds interventions.
  const played = () => ({
    run: { ...run, interventions: simulation.run.interventions },
    simulation,
    safety,
  });
  let stuck: Failure | undefined;
  try {
    if (advance(end) && calm && staysStuck(simulation, calm, advance))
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

/** When the failure shows. */
export function momentOf({ simulation, failure }: Omit<Played, 'safety'>): Micros {
  if (!failure?.operation) return simulation.now;
  return Math.max(...[failure.operation, ...failure.others].map(({ finishedAt }) => finishedAt));
}

export interface ShrinkLimits {
  readonly runs: number;
  readonly events: number;
}

const outcomeOf = ({ failure, problem }: Played): string | undefined =>
  problem ? `${problem.cause} ${problem.line}` : failure?.kind;

/** The steps, with each fault on several pairs as one for each pair. */
const byPair = (steps: readonly Step[]): Step[] =>
  steps.flatMap((step): Step[] => {
    const [only] = step;
    if (step.length > 1 || !only || !('pairs' in only)) return [step];
    return only.pairs.map((pair) => [{ ...only, pairs: [pair] }]);
  });

function joinPairs(steps: readonly Step[]): Step[] {
  const joined: Intervention[][] = [];
  for (const step of steps) {
    const [[own], [last] = []] = [step, joined.at(-1)];
    const isAlike = own!.kind === last?.kind && own!.at === last.at;
    if (isAlike && 'pairs' in own! && 'pairs' in last && step.length === 1)
      joined[joined.length - 1] = [{ ...last, pairs: [...last.pairs, ...own.pairs] }];
    else joined.push([...step]);
  }
  return joined;
}

/** Removes steps for as long as the run fails in the same way. It stops at either limit. */
export function shrink(trial: Trial, first: Played, limits: ShrinkLimits): Played {
  let smallest = first;
  let events = 0;
  const stillFails = (steps: readonly Step[]): boolean => {
    if (events > limits.events) return false;
    const played = play({ ...trial, steps: joinPairs(steps) });
    events += played.simulation.events;
    if (outcomeOf(played) !== outcomeOf(first)) return false;
    smallest = played;
    return true;
  };
  // Many a stall needs no fault but the calm's own.
  if (trial.calm && stillFails([])) return smallest;
  const earlier = trial.steps.filter(([start]) => start!.at <= momentOf(first));
  const fewer = shrinkList(stillFails(earlier) ? earlier : trial.steps, stillFails, limits.runs);
  if (byPair(fewer).length > fewer.length) shrinkList(byPair(fewer), stillFails, limits.runs / 4);
  return smallest;
}
