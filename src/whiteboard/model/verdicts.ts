/**
 * Computes a whiteboard's two verdicts as plain data: whether its history is consistent, and how
 * many of its requests were answered.
 *
 * For each open request it also finds out what the request is waiting for, by trying "Deliver all"
 * on a copy of the board.
 */
import { explainViolation } from '../../engine/checker/contradiction.ts';
import type { ViolationExplanation } from '../../engine/checker/contradiction.ts';
import type { SessionViolation, Violation } from '../../engine/checker/verdict.ts';
import { breaksSessionGuarantee } from '../../tools/model/ladder/session-guarantees.ts';
import type { OperationRecord } from '../../engine/history/history.ts';
import type { LostWrite } from '../../engine/measure/measures.ts';
import { formsMajority } from '../../engine/measure/voters.ts';
import type { Operation, OperationId, Outcome, OutcomeReason } from '../../engine/model.ts';
import { ProtocolError } from '../../engine/protocol/custom/problem.ts';
import type { Simulation } from '../../engine/simulation/simulation.ts';
import { deliverUntilRequestsEnd } from './board.ts';
import type { Board } from './board.ts';
import { meetsGoal, missingWrites } from './goals.ts';
import { BOARD_SERVICE_ID } from './scenario.ts';
import { replicaIdsOf } from './settings.ts';
import {
  areSeparatedByPartition,
  hostContactedBy,
  isBlocked,
  isUp,
  replicaOnHost,
} from './situation.ts';

/**
 * The reason why a request is still open:
 * - `messages`: it only needs its messages delivered. This has been verified by simulating "Deliver
 *   all".
 * - `cut`: a partition leaves too few replicas on its client's side.
 * - `crash`: its replica is down, or too many replicas are down.
 * - `stalled`: none of the above.
 *
 * The last three describe the current state and predict nothing, because a timeout, a retry or a
 * promotion may still get the request an answer.
 */
type RequestWait = 'messages' | 'cut' | 'crash' | 'stalled';

export interface BoardRequest {
  readonly id: OperationId;
  readonly client: string;
  readonly op: Operation;
  /** How the request ended, or null while it is open. */
  readonly outcome: Outcome | null;
  readonly why: OutcomeReason | null;
  /** The value that the request read, if any. */
  readonly read: number | null;
  /** The value that the request wrote, if any. */
  readonly wrote: number | null;
  readonly wait: RequestWait | null;
  /**
   * The replicas that the request cannot reach: those across the partition if `wait` is `cut`, or
   * those that are down if it is `crash`.
   */
  readonly outOfReach: readonly string[];
}

export interface BoardViolation
  extends ViolationExplanation, Pick<Violation, 'kind' | 'key' | 'blame' | 'wrongValue'> {
  /**
   * The request that conflicts with the blamed request (the one that got the wrong result). If two
   * updates were based on the same version, this is the other update. Otherwise it is a request
   * that ended before the blamed one began, preferably from the same client.
   */
  readonly other: OperationId | null;
  /**
   * Equals `other` if the violation is proved by timing, because the blamed request began after
   * `other` had ended. The verdict and the diagram then cite it. Otherwise null.
   */
  readonly beganAfter: OperationId | null;
  /** True if the blamed update read its own result, because it was resent and applied twice. */
  readonly isAppliedTwice: boolean;
}

export interface BoardVerdicts {
  readonly requests: readonly BoardRequest[];
  readonly consistency: {
    /**
     * Whether the results so far are linearizable. While requests are open, true means only that
     * nothing has gone wrong yet.
     */
    readonly isLinearizable: boolean;
    readonly open: number;
    /** The latest violation, or null if there is none. */
    readonly violation: BoardViolation | null;
    /** The ids of all requests that returned a wrong result. */
    readonly blamed: readonly OperationId[];
    /** The session guarantee that the latest violation also breaks, if any. */
    readonly session: SessionViolation | null;
    /** Confirmed writes that no replica's value includes any more, whether or not a client has noticed. */
    readonly lostWrites: readonly LostWrite[];
    /** Confirmed writes that the newest primary lacks, but that a replica that is up still holds. */
    readonly writesAtRisk: readonly LostWrite[];
  };
  /**
   * Counts of the requests. A request is `answered` if its outcome is `ok` or `declined`, and
   * `unanswered` if it was refused, timed out or was given up.
   */
  readonly availability: {
    readonly asked: number;
    readonly answered: number;
    readonly unanswered: number;
  };
}

/** Returns whether the live hosts among `hosts` are enough to serve the request. */
function haveQuorum(
  simulation: Simulation,
  hosts: readonly string[],
  asked: string,
  op: Operation,
): boolean {
  const live = hosts.filter((host) => isUp(simulation, host));
  if (!live.includes(asked)) return false;
  const abilities = simulation.abilities(BOARD_SERVICE_ID, op.key, live);
  const replicas = live.map((host) => replicaOnHost(simulation, host)!);
  if (!abilities) return formsMajority(replicas, op.key);
  // `abilities` has one entry per host in `live`, in the same order.
  const { read, write } = abilities[live.indexOf(asked)]!;
  return (read || op.f === 'write') && (write || op.f === 'read');
}

const isAnswered = ({ outcome }: OperationRecord): boolean =>
  outcome === 'ok' || outcome === 'declined';

/**
 * Returns the simulation as it would be after "Deliver all". If the user's protocol throws an
 * error, it returns the current simulation, because the real "Deliver all" would also leave the
 * board unchanged.
 */
function afterDeliveries(board: Board): Simulation {
  try {
    return deliverUntilRequestsEnd(board);
  } catch (error) {
    if (error instanceof ProtocolError) return board.simulation;
    throw error;
  }
}

type Wait = Pick<BoardRequest, 'wait' | 'outOfReach'>;

/** Finds out why a request would remain unanswered even after "Deliver all". */
function obstacleOf({ settings, simulation }: Board, op: Operation, client: string): Wait {
  const asked = hostContactedBy(simulation, client);
  const hosts = simulation.scenario.hosts.map((host) => host.id);
  // Find the hosts that both the client and its contacted replica (`asked`) can reach. Checking the
  // client is not enough, because a partition may separate only the replicas.
  const near = hosts.filter(
    (host) =>
      !areSeparatedByPartition(simulation, client, host) && !isBlocked(simulation, asked, host),
  );
  if (haveQuorum(simulation, near, asked, op)) return { wait: 'stalled', outOfReach: [] };
  const isCut = haveQuorum(simulation, hosts, asked, op);
  const outOfReach = replicaIdsOf(settings).filter((replica) =>
    isCut ? !near.includes(replica) : !isUp(simulation, replica),
  );
  return { wait: outOfReach.length === 0 ? 'stalled' : isCut ? 'cut' : 'crash', outOfReach };
}

/**
 * In a session violation, the blamed request missed a version that its own client had already
 * written or read. Returns the id of the earlier request that wrote or read that version.
 */
const ownEvidence = ({ history }: Simulation, { client, blame, expected }: SessionViolation) =>
  history.findLast(
    (record) =>
      record.client === client &&
      record.id < blame &&
      [record.id, record.seen?.id].includes(expected),
  )?.id;

function toBoardViolation(
  simulation: Simulation,
  violation: Violation,
  session: SessionViolation | undefined,
): BoardViolation {
  const { kind, key, blame, wrongValue, operations, edges } = violation;
  const blamed = simulation.operation(blame)!;
  const earlier = edges.find(({ to, why }) => to === blame && why === 'real-time')?.from;
  const forked = kind === 'fork' ? violation.versions.find((id) => id !== blame) : undefined;
  const before = [session && ownEvidence(simulation, session), earlier, ...operations].find(
    (id) => {
      const request = id !== undefined && simulation.operation(id);
      return request && isAnswered(request) && request.finishedAt <= blamed.invokedAt;
    },
  );
  const isAppliedTwice = blamed.seen?.id === blame;
  const isByRealTime = (kind === 'stale' || kind === 'backwards') && !isAppliedTwice;
  return {
    kind,
    key,
    blame,
    ...(wrongValue && { wrongValue }),
    other: forked ?? before ?? null,
    beganAfter: isByRealTime ? (before ?? null) : null,
    isAppliedTwice,
    ...explainViolation(violation, (id) => simulation.operation(id)),
  };
}

/** The consistency verdict in one word. It is `open` if nothing is wrong, but a request waits. */
export type BoardOutcome = 'notLinearizable' | 'lostWrite' | 'open' | 'noAnswers' | 'linearizable';

export function boardOutcome(board: Board): BoardOutcome {
  const { history } = board.simulation;
  if (meetsGoal(board, 'violation')) return 'notLinearizable';
  if (meetsGoal(board, 'lost-write')) return 'lostWrite';
  if (history.some(({ outcome }) => outcome === null)) return 'open';
  return history.some(isAnswered) ? 'linearizable' : 'noAnswers';
}

export function boardVerdicts(board: Board): BoardVerdicts {
  const { simulation } = board;
  const delivered = afterDeliveries(board);
  const measures = simulation.measures();
  const { violations, sessions } = measures;
  const requests = simulation.history.map((record): BoardRequest => {
    const { id, op, outcome, why, seen, data } = record;
    const client = simulation.scenario.clients[record.client]!.id;
    const wait: Wait =
      outcome === null && !isAnswered(delivered.operation(id)!)
        ? obstacleOf(board, op, client)
        : { wait: outcome === null ? 'messages' : null, outOfReach: [] };
    return {
      id,
      client,
      op,
      outcome,
      why: why ?? null,
      read: seen?.data ?? null,
      wrote: data ?? null,
      ...wait,
    };
  });
  const count = (...outcomes: readonly (Outcome | null)[]): number =>
    requests.filter(({ outcome }) => outcomes.includes(outcome)).length;
  const latest = violations.at(-1);
  // The engine also knows the replicas' order of versions. Name a guarantee only if the answers
  // alone violate it, as they must on the page for a typed history.
  const session = sessions.latest.find(
    ({ blame, guarantee }) =>
      blame === latest?.blame && breaksSessionGuarantee(simulation.history, guarantee),
  );
  const { lost, atRisk } = missingWrites(measures, simulation);
  return {
    requests,
    consistency: {
      isLinearizable: !latest,
      open: count(null),
      violation: latest ? toBoardViolation(simulation, latest, session) : null,
      blamed: [...new Set(violations.map(({ blame }) => blame))],
      session: session ?? null,
      lostWrites: lost,
      writesAtRisk: atRisk,
    },
    availability: {
      asked: requests.length,
      answered: count('ok', 'declined'),
      unanswered: count('failed', 'unknown'),
    },
  };
}
