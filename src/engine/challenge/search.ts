/** Tests a user's protocol against a challenge. The same code always gets the same result. */
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import type { DeclaredState } from '../protocol/custom/declaration.ts';
import { EventCache } from '../protocol/custom/event-cache.ts';
import { PROTOCOL_LIMITS } from '../protocol/custom/limits.ts';
import { loadedSandbox } from '../protocol/custom/load.ts';
import { ProtocolError, checkSize } from '../protocol/custom/problem.ts';
import type { ProtocolProblem } from '../protocol/custom/problem.ts';
import { DECLARATION } from '../protocol/custom/types.ts';
import type { CustomState } from '../protocol/custom/types.ts';
import { withProtocol } from '../scenario/custom-protocol.ts';
import { ENGINE_REVISION } from '../scenario/types.ts';
import type { Run, Scenario } from '../scenario/types.ts';
import { SeededRandom } from '../swarm/dice.ts';
import { causeOf } from './cause/cause.ts';
import type { Cause } from './cause/types.ts';
import { CHALLENGES } from './challenges.ts';
import type { ChallengeId } from './challenges.ts';
import { Evidence } from './evidence.ts';
import { Explorer, RUN_TIME_MAX } from './explore/explore.ts';
import type { FaultModel } from './explore/moves.ts';
import { alwaysAnswers, linearizable } from './goals.ts';
import type { Failure } from './goals.ts';
import { momentOf, play, shrink } from './play.ts';
import type { Played, ShrinkLimits, Trial } from './play.ts';
import type { RaftProperty } from './raft-safety.ts';
import { ANY_PROTOCOL, RULES } from './rules.ts';
import type { ChallengeRules } from './rules.ts';
import { SETTLED, challengeScenario, proofSchedule, searchScenario } from './schedules.ts';

export interface SearchOptions {
  /** Another seed searches other runs. The default is 1. */
  readonly seed?: number;
  /** Multiplies the challenge's budget. */
  readonly effort?: number;
}

export interface ChallengeInput {
  readonly challenge: ChallengeId;
  /** Shaped like a service's settings, so that a worker knows to load the sandbox. */
  readonly custom: { readonly source: string };
  /** Without it only the fixed runs are played, which is how homework was graded before there was a search. */
  readonly search?: SearchOptions;
}

/** A shrunk run, and what went wrong in it. */
export interface FailingRun {
  readonly run: Run;
  /** Every request of `run`, with its answer. */
  readonly requests: readonly OperationRecord[];
  /** The first request or fault, and the moment at which the failure shows. */
  readonly from: Micros;
  readonly at: Micros;
  readonly cause: Cause;
}

export interface Counterexample extends Failure, FailingRun {
  /** For Beat CAP: the proof's other execution, which the reader's replica cannot tell from `run`. */
  readonly twin?: { readonly run: Run; readonly read: OperationRecord };
}

/** What a search that found nothing has covered. */
export interface Coverage {
  readonly runs: number;
  readonly events: number;
  readonly behaviours: number;
  readonly faults: FaultModel;
  /** Those checked at every step: none without `raftState`, and none for which no run had anything to check. */
  readonly properties: readonly RaftProperty[];
  /** Runs, fixed or searched, that ended at a violation which the stage excuses. Their answers were not judged. */
  readonly excusedRuns: number;
  /** What only the fixed runs checked. */
  readonly fixedOnly: ChallengeRules['fixedOnly'];
}

export type ChallengeResult =
  | { readonly kind: 'passed'; readonly runCount: number; readonly coverage?: Coverage }
  | { readonly kind: 'failed'; readonly runCount: number; readonly counterexample: Counterexample }
  /** `failing` is absent if the code fails before any run. */
  | { readonly kind: 'error'; readonly problem: ProtocolProblem; readonly failing?: FailingRun };

export type ChallengeProgress =
  | ChallengeResult
  /** `share` is the part of the test that is done, from 0 to 1. */
  | { readonly kind: 'searching' | 'shrinking'; readonly runCount: number; readonly share: number };

/** A chatty protocol must not keep the user waiting. */
const FIXED_SHRINK: ShrinkLimits = { runs: 80, events: 40_000 };
const SEARCH_SHRINK: ShrinkLimits = { runs: 400, events: 80_000 };
/** About what a fixed run costs, in the search's units. */
const FIXED_RUN = 2500;
const RUNS_PER_REPORT = 20;

const runOf = (source: string, scenario: Scenario, seed: number): Run =>
  withProtocol(
    { scenario, settings: [], seed, interventions: [], engineRevision: ENGINE_REVISION },
    source,
  );

function failingRunOf(played: Played): FailingRun {
  const { run, simulation, failure = null } = played;
  const at = momentOf(played);
  const from = run.interventions[0]?.at ?? 0;
  return { run, requests: [...simulation.history], from, at, cause: causeOf(run, at, failure) };
}

function resultOf(played: Played, runCount: number): ChallengeResult {
  const { failure, problem } = played;
  if (problem) return { kind: 'error', problem, failing: failingRunOf(played) };
  return { kind: 'failed', runCount, counterexample: { ...failure!, ...failingRunOf(played) } };
}

/** Errors that take long to show are not shrunk, since each try would take as long. */
const isWorthShrinking = ({ problem }: Played): boolean =>
  !problem || ['exception', 'bad-argument', 'bad-declaration'].includes(problem.cause);

/** What the declaration leaves out when a replica starts. */
function missingFields(source: string): DeclaredState['missing'] {
  const run = runOf(source, challengeScenario(0), 1);
  const { simulation } = play({ run, steps: [], until: 1, goals: [], properties: [] });
  return (simulation.replicas[0]!.state as CustomState | undefined)?.declared?.missing ?? [];
}

/** A stage with clients excuses a lost entry, and so has to see what was committed. */
const needsCommits = ({ needsDeclaration, faults }: ChallengeRules): boolean =>
  needsDeclaration === true && faults.change !== null;

const hasConfirmedWrite = ({ simulation }: Played): boolean =>
  simulation.history.some(({ op, outcome }) => op.f === 'update' && outcome === 'ok');

function declarationError(source: string, cause: ProtocolProblem['cause'], detail: string) {
  const line = loadedSandbox().outline(source).lines.get(DECLARATION)!;
  return new ProtocolError({ cause, detail, line });
}

/** Those to check at every step. Throws if the code declares less than the challenge needs. */
function propertiesOf(source: string, rules: ChallengeRules): readonly RaftProperty[] {
  const { declares } = loadedSandbox().outline(source);
  if (rules.needsDeclaration && !declares)
    throw new ProtocolError({ cause: 'no-declaration', detail: DECLARATION });
  const [missing] = needsCommits(rules) ? missingFields(source) : [];
  if (missing) throw declarationError(source, 'bad-declaration', `${missing} = undefined`);
  return declares ? rules.properties : [];
}

function* search(
  source: string,
  rules: ChallengeRules,
  fixedRuns: number,
  options: SearchOptions | undefined,
): Generator<ChallengeProgress> {
  const sandbox = loadedSandbox();
  const properties = propertiesOf(source, rules);
  const budget = options ? rules.budget * (options.effort ?? 1) : 0;
  const total = fixedRuns * FIXED_RUN + budget;
  const evidence = new Evidence(properties);
  const cache = new EventCache();
  const playCached = (trial: Trial): Played => sandbox.using({ cache }, () => play(trial));
  const shrunk = (trial: Trial, played: Played, limits: ShrinkLimits): Played =>
    isWorthShrinking(played)
      ? sandbox.using({ cache }, () => shrink(trial, played, limits))
      : played;

  for (let runCount = 1; runCount <= fixedRuns; runCount++) {
    const steps = rules.schedule(new SeededRandom(runCount), runCount);
    const run = runOf(source, challengeScenario(0), runCount);
    const trial = {
      ...rules,
      run,
      steps,
      properties,
      ...(!rules.faults.change && { until: SETTLED }),
    };
    const played = playCached(trial);
    evidence.addRun(played.safety);
    const fails = played.failure !== undefined || played.problem !== undefined;
    yield {
      kind: fails ? 'shrinking' : 'searching',
      runCount,
      share: (runCount * FIXED_RUN) / total,
    };
    if (fails) return yield resultOf(shrunk(trial, played, FIXED_SHRINK), runCount);
    if (
      needsCommits(rules) &&
      hasConfirmedWrite(played) &&
      !evidence.isTested('leader-completeness')
    )
      throw declarationError(source, 'empty-declaration', DECLARATION);
  }
  if (!options) return yield { kind: 'passed', runCount: fixedRuns };

  const { searchGoals: goals, faults } = rules;
  const explorer = new Explorer({
    runOf: (replicas, seed) => runOf(source, searchScenario(replicas, RUN_TIME_MAX), seed),
    model: faults,
    goals,
    properties,
    cache,
    seed: options.seed ?? 1,
    onRunEnd: evidence.addRun,
  });
  while (explorer.spent < budget) {
    const finding = explorer.next();
    const runCount = fixedRuns + explorer.runs;
    const share = Math.min(1, 1 - (budget - explorer.spent) / total);
    if (!finding && explorer.runs % RUNS_PER_REPORT === 0)
      yield { kind: 'searching', runCount, share };
    if (!finding) continue;
    // The verdict comes from a replay, so it holds for whoever opens the run. A replay can differ if an intervention
    // falls in the same microsecond as the end of a delay.
    const trial = { ...finding, goals, properties };
    const played = playCached(trial);
    if (!played.failure && !played.problem) continue;
    yield { kind: 'shrinking', runCount, share };
    return yield resultOf(shrunk(trial, played, SEARCH_SHRINK), runCount);
  }
  const { runs, events, behaviours } = explorer;
  const coverage = {
    runs,
    events,
    behaviours,
    faults,
    properties: properties.filter((one) => evidence.isTested(one)),
    excusedRuns: evidence.excusedRuns,
    fixedOnly: fixedRuns > 0 ? rules.fixedOnly : null,
  };
  yield { kind: 'passed', runCount: fixedRuns + runs, coverage };
}

/** Plays the proof with and without the payment. The read gets the same answer in both, and that is wrong in one. */
function playProof(source: string): ChallengeResult {
  const [cut, payment, read] = proofSchedule(new SeededRandom(1));
  const run = runOf(source, challengeScenario(0), 1);
  const both = [
    [cut, payment, read],
    [cut, read],
  ].map((steps) => play({ run, steps, goals: [alwaysAnswers, linearizable], properties: [] }));
  const runCount = both.length;
  const played = both.find(({ problem }) => problem) ?? both.find(({ failure }) => failure);
  if (!played) return { kind: 'passed', runCount };
  const result = resultOf(played, runCount);
  if (result.kind !== 'failed') return result;
  const other = both.find((one) => one !== played)!;
  const twin = { run: other.run, read: other.simulation.history.at(-1)! };
  return { ...result, counterexample: { ...result.counterexample, twin } };
}

function* reportingErrors(
  source: string,
  test: () => Iterable<ChallengeProgress>,
): Generator<ChallengeProgress> {
  try {
    checkSize('source', source.length, PROTOCOL_LIMITS.source);
    yield* test();
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    yield { kind: 'error', problem: error.problem };
  }
}

/** Yields progress, and last a `ChallengeResult`. The sandbox must be loaded. */
export function testChallenge({ challenge, custom: { source }, search: options }: ChallengeInput) {
  const { runs } = CHALLENGES.find(({ id }) => id === challenge)!;
  return reportingErrors(source, () =>
    challenge === 'beat-cap'
      ? [playProof(source)]
      : search(source, RULES[challenge], runs, options),
  );
}

/** Like `testChallenge`, but only the search, with every kind of fault. It checks safety, and not that clients are answered. */
export const searchProtocol = ({
  custom: { source },
  search: options = {},
}: Omit<ChallengeInput, 'challenge'>) =>
  reportingErrors(source, () => search(source, ANY_PROTOCOL, 0, options));
