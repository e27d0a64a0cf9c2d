/**
 * The goals that the challenges set for a user's protocol. A goal checks a finished run and returns
 * its first failure, or undefined if the run passes. Only `checkStableLeader` inspects the replicas'
 * state. All other goals judge the replies that clients received.
 */
import type { OperationRecord } from '../../../engine/history/history.ts';
import type { FoundViolation } from '../../../engine/measure/measures.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import type { FaultFreePeriod } from './calm.ts';
import type {
  RaftProperty,
  RaftSafetyChecker,
  RaftViolation,
} from '../../../engine/measure/raft-safety.ts';
import { timeLimitsOf } from './schedules.ts';
import { isMajority } from '../../../engine/quorum.ts';

export interface GoalFailure {
  readonly kind:
    | 'wrong-value'
    | 'not-linearizable'
    | 'unanswered'
    | 'own-write-missed'
    | 'diverged'
    | 'no-leader'
    | 'stuck'
    | RaftProperty;
  /**
   * The request whose reply exposes the failure. It is absent if the failure is in the replicas'
   * state, as reported by `raftState`.
   */
  readonly operation?: OperationRecord;
  /** The other requests that are needed to prove the failure. */
  readonly others: readonly OperationRecord[];
  readonly violation?: FoundViolation;
  readonly raft?: RaftViolation;
  /** For the kind `stuck`, the fault-free period in which the replicas made no progress. */
  readonly calm?: FaultFreePeriod;
}

/** Checks a finished run, and returns its first failure, or undefined if the run passes. */
export type ChallengeGoal = (
  simulation: Simulation,
  safety: RaftSafetyChecker,
) => GoalFailure | undefined;

const violationWhere =
  (matches: (violation: FoundViolation) => boolean): ChallengeGoal =>
  (simulation) => {
    const violation = simulation.measures().violations.find(matches);
    if (!violation) return undefined;
    const { kind, blame, operations, versions } = violation;
    const involved = new Set([...operations, ...versions]);
    return {
      kind: kind === 'thin-air' ? 'wrong-value' : 'not-linearizable',
      operation: simulation.operation(blame)!,
      others: simulation.history.filter(({ id }) => id !== blame && involved.has(id)),
      violation,
    };
  };

/** Fails if a client received a value that no write produced. */
export const checkValuesWereWritten: ChallengeGoal = violationWhere(
  ({ kind }) => kind === 'thin-air',
);
export const checkAnswersLinearizable: ChallengeGoal = violationWhere(() => true);

const REPAIRS = { cut: 'heal', crash: 'restart', block: 'unblock' } as const;

/**
 * Returns the faults that may have affected a request. A fault still counts for a while after it
 * ends: for the scenario's grace period or its request deadline, as `limit` selects.
 */
function faultsAround(
  { run, scenario }: Simulation,
  { invokedAt }: OperationRecord,
  limit: 'grace' | 'deadline',
) {
  const limits = timeLimitsOf(scenario);
  return run.interventions.filter(({ kind, at }) => {
    if (!(kind in REPAIRS) || at > invokedAt + limits.deadline) return false;
    const repair = run.interventions.find(
      (later) => later.kind === REPAIRS[kind as keyof typeof REPAIRS] && later.at > at,
    );
    return !repair || invokedAt < repair.at + limits[limit];
  });
}

function firstUnanswered(
  { history }: Simulation,
  isRequired: (request: OperationRecord) => boolean,
): GoalFailure | undefined {
  const operation = history.find(
    (request) =>
      (request.outcome === 'failed' || request.outcome === 'unknown') && isRequired(request),
  );
  return operation && { kind: 'unanswered', operation, others: [] };
}

export const checkAlwaysAnswers: ChallengeGoal = (simulation) =>
  firstUnanswered(simulation, () => true);

/**
 * Fails if a request that no fault affected went unanswered. Without this goal, a protocol could
 * stay consistent by refusing every request.
 */
export const checkAnswersWithoutFaults: ChallengeGoal = (simulation) =>
  firstUnanswered(simulation, (request) => faultsAround(simulation, request, 'grace').length === 0);

/**
 * Fails if a request went unanswered although the only faults were crashes of replicas other than
 * the client's own.
 */
export const checkAnswersDespiteCrash: ChallengeGoal = (simulation) =>
  firstUnanswered(simulation, (request) =>
    faultsAround(simulation, request, 'deadline').every(
      (fault) =>
        fault.kind === 'crash' && fault.host !== simulation.scenario.clients[request.client]!.host,
    ),
  );

/**
 * Fails if a client that made a payment later sees the version from before that payment. Without
 * this goal, a replica could pass without storing anything.
 */
export const checkReadsOwnWrites: ChallengeGoal = ({ history }) => {
  const replacedBy = new Map<string, OperationRecord>();
  for (const operation of history) {
    if (!operation.seen) continue;
    const version = `${operation.client} ${operation.seen.id}`;
    const payment = replacedBy.get(version);
    if (payment) return { kind: 'own-write-missed', operation, others: [payment] };
    if (operation.op.f === 'update' && operation.outcome === 'ok')
      replacedBy.set(version, operation);
  }
  return undefined;
};

/**
 * Fails if two reads disagree although the replicas have had time to converge. This applies to
 * reads that began at least one grace period (normally 3 s) after the last fault, repair or write.
 */
export const checkReadsConverge: ChallengeGoal = ({ run, history, scenario }) => {
  const changes = run.interventions.filter(
    (intervention) => intervention.kind !== 'invoke' || intervention.request.kind !== 'check',
  );
  const quietFrom = (changes.at(-1)?.at ?? 0) + timeLimitsOf(scenario).grace;
  const [first, ...later] = history.filter(({ invokedAt, seen }) => seen && invokedAt >= quietFrom);
  const operation = later.find(({ seen }) => seen!.data !== first!.seen!.data);
  return operation && { kind: 'diverged', operation, others: [first!] };
};

/**
 * Fails unless a majority follows the same leader at the end of the run. That leader must have been
 * elected at least one grace period (normally 3 s) earlier.
 */
export const checkStableLeader: ChallengeGoal = (simulation, { latest, leaderOfTerm }) => {
  const { now, replicas, faults, scenario } = simulation;
  const { grace } = timeLimitsOf(scenario);
  const isCutOff = (replica: number): boolean =>
    faults.blocked.filter(([from]) => from === scenario.hosts[replica]!.id).length >
    replicas.length / 2;
  const isSettled = [...leaderOfTerm.values()].some(({ replica, term, at }) => {
    const followers = latest.filter((state) => state?.term === term && state.role === 'follower');
    const leads = latest[replica]!.role === 'leader' && latest[replica]!.term === term;
    return (
      leads &&
      at <= now - grace &&
      isMajority(followers.length + 1, replicas.length) &&
      !isCutOff(replica)
    );
  });
  return isSettled ? undefined : { kind: 'no-leader', others: [] };
};
