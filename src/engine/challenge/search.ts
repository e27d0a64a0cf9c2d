/** Tests a user's protocol against a challenge. The same code always gets the same result. */
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { PROTOCOL_LIMITS } from '../protocol/custom/limits.ts';
import { ProtocolError, checkSize } from '../protocol/custom/problem.ts';
import type { ProtocolProblem } from '../protocol/custom/problem.ts';
import { createSimulation } from '../run/create.ts';
import { withProtocol } from '../scenario/custom-protocol.ts';
import { ENGINE_REVISION } from '../scenario/types.ts';
import type { Run } from '../scenario/types.ts';
import { SeededRandom } from '../swarm/dice.ts';
import { shrinkList } from '../swarm/shrink.ts';
import { CHALLENGES } from './challenges.ts';
import type { ChallengeId } from './challenges.ts';
import {
  alwaysAnswers,
  answersDespiteCrash,
  answersWithoutFaults,
  converges,
  keepsOwnWrites,
  linearizable,
  rightValues,
} from './goals.ts';
import type { Goal, GoalFailure } from './goals.ts';
import {
  DEADLINE,
  challengeScenario,
  partitionOrCrashSchedule,
  partitionSchedule,
  proofSchedule,
  registerSchedule,
} from './schedules.ts';
import type { Step } from './schedules.ts';

export interface ChallengeInput {
  readonly challenge: ChallengeId;
  /** Shaped like a service's settings, so that a worker knows to load the sandbox. */
  readonly custom: { readonly source: string };
}

export interface Counterexample extends GoalFailure {
  readonly run: Run;
  /** Every request of `run`, with its answer. */
  readonly requests: readonly OperationRecord[];
  /** The first request or fault, and the moment at which the failure shows. */
  readonly from: Micros;
  readonly at: Micros;
  /** For the last challenge: the proof's other execution, which the reader's replica cannot tell from `run`. */
  readonly twin?: { readonly run: Run; readonly read: OperationRecord };
}

export type ChallengeResult =
  | { readonly kind: 'passed'; readonly runCount: number }
  | { readonly kind: 'failed'; readonly runCount: number; readonly counterexample: Counterexample }
  | { readonly kind: 'error'; readonly problem: ProtocolProblem };

export type ChallengeProgress =
  | ChallengeResult
  | { readonly kind: 'searching' | 'shrinking'; readonly runCount: number };

interface Search {
  readonly schedule: (dice: SeededRandom, seed: number) => readonly Step[];
  readonly goals: readonly Goal[];
}

const SEARCHES: Readonly<Record<Exclude<ChallengeId, 'beat-cap'>, Search>> = {
  'always-answer': {
    schedule: partitionSchedule,
    goals: [rightValues, alwaysAnswers, keepsOwnWrites],
  },
  converge: {
    schedule: partitionSchedule,
    goals: [rightValues, alwaysAnswers, keepsOwnWrites, converges],
  },
  'never-wrong': {
    schedule: partitionOrCrashSchedule,
    goals: [linearizable, answersWithoutFaults],
  },
  'survive-a-crash': { schedule: registerSchedule, goals: [linearizable, answersDespiteCrash] },
};

/** Shrinking stops at whichever comes first, so that a chatty protocol does not keep the user waiting. */
const SHRINK_RUNS = 80;
const SHRINK_EVENTS = 40_000;

function play(source: string, seed: number, steps: readonly Step[], goals: readonly Goal[]) {
  const interventions = steps.flat().toSorted((a, b) => a.at - b.at);
  const lastRequest = interventions.findLast(({ kind }) => kind === 'invoke');
  const scenario = challengeScenario((interventions.at(-1)?.at ?? 0) + DEADLINE);
  const run = withProtocol(
    { scenario, settings: [], seed, interventions, engineRevision: ENGINE_REVISION },
    source,
  );
  const simulation = createSimulation(run, { chronicle: false });
  simulation.runUntil((lastRequest?.at ?? 0) + DEADLINE);
  const [failure] = goals.flatMap((goal) => goal(simulation) ?? []);
  const counterexample: Counterexample | undefined = failure && {
    ...failure,
    run,
    requests: [...simulation.history],
    from: interventions[0]!.at,
    at: Math.max(...[failure.operation, ...failure.others].map(({ finishedAt }) => finishedAt)),
  };
  return { run, simulation, counterexample };
}

function* search(
  source: string,
  { schedule, goals }: Search,
  runs: number,
): Generator<ChallengeProgress> {
  for (let runCount = 1; runCount <= runs; runCount++) {
    const steps = schedule(new SeededRandom(runCount), runCount);
    const { counterexample: first } = play(source, runCount, steps, goals);
    yield { kind: first ? 'shrinking' : 'searching', runCount };
    if (!first) continue;
    let [counterexample, events] = [first, 0];
    const stillFails = (fewer: readonly Step[]): boolean => {
      if (events > SHRINK_EVENTS) return false;
      const played = play(source, runCount, fewer, goals);
      events += played.simulation.events;
      if (played.counterexample?.kind !== first.kind) return false;
      ({ counterexample } = played);
      return true;
    };
    const earlier = steps.filter(([start]) => start!.at <= first.at);
    shrinkList(stillFails(earlier) ? earlier : steps, stillFails, SHRINK_RUNS);
    yield { kind: 'failed', runCount, counterexample };
    return;
  }
  yield { kind: 'passed', runCount: runs };
}

/** Plays the proof with and without the payment. The read gets the same answer in both, and that is wrong in one. */
function playProof(source: string): ChallengeResult {
  const [cut, payment, read] = proofSchedule(new SeededRandom(1));
  const both = [
    [cut, payment, read],
    [cut, read],
  ].map((steps) => play(source, 1, steps, [alwaysAnswers, linearizable]));
  const runCount = both.length;
  for (const [index, { counterexample }] of both.entries()) {
    const { run, simulation } = both[1 - index]!;
    const twin = { run, read: simulation.history.at(-1)! };
    if (counterexample)
      return { kind: 'failed', runCount, counterexample: { ...counterexample, twin } };
  }
  return { kind: 'passed', runCount };
}

/** Yields progress, and last a `ChallengeResult`. The sandbox must be loaded. */
export function* testChallenge({
  challenge,
  custom: { source },
}: ChallengeInput): Generator<ChallengeProgress> {
  try {
    checkSize('source', source.length, PROTOCOL_LIMITS.source);
    if (challenge === 'beat-cap') yield playProof(source);
    else
      yield* search(
        source,
        SEARCHES[challenge],
        CHALLENGES.find(({ id }) => id === challenge)!.runs,
      );
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    yield { kind: 'error', problem: error.problem };
  }
}
