/** What the challenges ask of a run. A goal returns the first failure. All but the election's read only what clients were told. */
import type { OperationRecord } from '../../../engine/history/history.ts';
import type { FoundViolation } from '../../../engine/measure/measures.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import type { Calm } from './calm.ts';
import type {
  RaftProperty,
  RaftSafety,
  RaftViolation,
} from '../../../engine/measure/raft-safety.ts';
import { timeLimitsOf } from './schedules.ts';
import { isMajority } from '../../../engine/quorum.ts';

export interface Failure {
  readonly kind:
    | 'wrong-value'
    | 'not-linearizable'
    | 'unanswered'
    | 'own-write-missed'
    | 'diverged'
    | 'no-leader'
    | 'stuck'
    | RaftProperty;
  /** The request whose answer shows the failure. Absent if the replicas' declared state shows it. */
  readonly operation?: OperationRecord;
  /** The other requests of the proof. */
  readonly others: readonly OperationRecord[];
  readonly violation?: FoundViolation;
  readonly raft?: RaftViolation;
  /** The period in which nothing got done. */
  readonly calm?: Calm;
}

export type Goal = (simulation: Simulation, safety: RaftSafety) => Failure | undefined;

const violationWhere =
  (matches: (violation: FoundViolation) => boolean): Goal =>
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

export const rightValues: Goal = violationWhere(({ kind }) => kind === 'thin-air');
export const linearizable: Goal = violationWhere(() => true);

const REPAIRS = { cut: 'heal', crash: 'restart', block: 'unblock' } as const;

/** The faults that may have touched a request, if each counts for `limit` after its repair. */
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
): Failure | undefined {
  const operation = history.find(
    (one) => (one.outcome === 'failed' || one.outcome === 'unknown') && isRequired(one),
  );
  return operation && { kind: 'unanswered', operation, others: [] };
}

export const alwaysAnswers: Goal = (simulation) => firstUnanswered(simulation, () => true);

/** Without this, refusing everything would be a way never to be wrong. */
export const answersWithoutFaults: Goal = (simulation) =>
  firstUnanswered(simulation, (request) => faultsAround(simulation, request, 'grace').length === 0);

export const answersDespiteCrash: Goal = (simulation) =>
  firstUnanswered(simulation, (request) =>
    faultsAround(simulation, request, 'deadline').every(
      (fault) =>
        fault.kind === 'crash' && fault.host !== simulation.scenario.clients[request.client]!.host,
    ),
  );

/** No client is shown a version that its own payment replaced. Without this, a replica need store nothing. */
export const keepsOwnWrites: Goal = ({ history }) => {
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

/** Reads agree once the last repair and the last write lie `GRACE` back. */
export const converges: Goal = ({ run, history, scenario }) => {
  const changes = run.interventions.filter(
    (intervention) => intervention.kind !== 'invoke' || intervention.request.kind !== 'check',
  );
  const quietFrom = (changes.at(-1)?.at ?? 0) + timeLimitsOf(scenario).grace;
  const [first, ...later] = history.filter(({ invokedAt, seen }) => seen && invokedAt >= quietFrom);
  const operation = later.find(({ seen }) => seen!.data !== first!.seen!.data);
  return operation && { kind: 'diverged', operation, others: [first!] };
};

/** A majority follows one leader, which has stayed in office for `GRACE`. */
export const keepsOneLeader: Goal = (simulation, { latest, leaderOfTerm }) => {
  const { now, replicas, faults, scenario } = simulation;
  const { grace } = timeLimitsOf(scenario);
  const isCutOff = (replica: number): boolean =>
    faults.blocked.filter(([from]) => from === scenario.hosts[replica]!.id).length >
    replicas.length / 2;
  const isSettled = [...leaderOfTerm.values()].some(({ replica, term, at }) => {
    const followers = latest.filter((one) => one?.term === term && one.role === 'follower');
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
