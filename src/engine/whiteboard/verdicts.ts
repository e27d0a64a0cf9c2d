/** A whiteboard's two verdicts, as plain data. */
import { explainViolation } from '../checker/contradiction.ts';
import type { Explained } from '../checker/contradiction.ts';
import type { SessionViolation, Violation } from '../checker/verdict.ts';
import type { OperationRecord } from '../history/history.ts';
import type { LostWrite } from '../measure/measures.ts';
import { formsMajority } from '../measure/voters.ts';
import type { Operation, OperationId, Outcome, Why } from '../model.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { perform } from './actions.ts';
import type { Stage } from './actions.ts';
import { wronglyLost } from './goals.ts';
import { deliverable, nameAmong, waitingFlights } from './messages.ts';
import { SERVICE } from './scenario.ts';
import { BOARD_LIMITS } from './settings.ts';
import { areCutApart, hostAskedBy, isUp, replicaOn } from './situation.ts';

/**
 * Why a request is still open.
 * - `messages`: a message for it can be delivered.
 * - `cut`: too few replicas are on its side, so it cannot be answered while the cut lasts.
 * - `crash`: its replica is down, or too many are.
 * - `timeout`: enough replicas are in reach, but nothing is on its way. It takes a timer, or sending again.
 */
type RequestWait = 'messages' | 'cut' | 'crash' | 'timeout';

export interface BoardRequest {
  readonly id: OperationId;
  readonly client: string;
  readonly op: Operation;
  /** Null while it is open. */
  readonly outcome: Outcome | null;
  readonly why: Why | null;
  /** What it read, and what it left. */
  readonly read: number | null;
  readonly wrote: number | null;
  readonly wait: RequestWait | null;
}

export interface BoardViolation
  extends Explained, Pick<Violation, 'kind' | 'key' | 'blame' | 'wrongValue'> {
  /** The request to set against the blamed one: one that had ended before it began, preferably the client's own, or, in a fork, the other update. */
  readonly other: OperationId | null;
  /** True if the blamed update read its own result, because it was sent again and took effect again. */
  readonly isAppliedTwice: boolean;
}

export interface BoardVerdicts {
  readonly requests: readonly BoardRequest[];
  readonly consistency: {
    /** Of the answers so far. While requests are open, true means only that nothing is wrong yet. */
    readonly isLinearizable: boolean;
    readonly open: number;
    /** The latest violation. `blamed` has every request whose answer was wrong. */
    readonly violation: BoardViolation | null;
    readonly blamed: readonly OperationId[];
    /** A session guarantee that its request broke. */
    readonly session: SessionViolation | null;
    /** Confirmed writes that no replica's value includes any more, whether or not a client has noticed. */
    readonly lostWrites: readonly LostWrite[];
  };
  /** An answer is `ok` or `declined`. `unanswered` counts the requests that were refused, timed out or given up. */
  readonly availability: {
    readonly asked: number;
    readonly answered: number;
    readonly unanswered: number;
  };
}

/** True if the hosts that are up among `hosts` are enough to serve the request. */
function haveQuorum(
  simulation: Simulation,
  hosts: readonly string[],
  asked: string,
  op: Operation,
): boolean {
  const live = hosts.filter((host) => isUp(simulation, host));
  if (!live.includes(asked)) return false;
  const abilities = simulation.abilities(SERVICE, op.key, live);
  const replicas = live.map((host) => replicaOn(simulation, host)!);
  if (!abilities) return formsMajority(replicas, op.key);
  // The abilities are in the order of the service's hosts, as `live` is.
  const { read, write } = abilities[live.indexOf(asked)]!;
  return (read || op.f === 'write') && (write || op.f === 'read');
}

/** Some replicas may have answered before the fault, so that the messages in reach are still enough. */
function isAnsweredByDelivery({ settings, simulation: original }: Stage, id: OperationId): boolean {
  const simulation = original.clone();
  for (
    let count = 0;
    count < BOARD_LIMITS.deliveries && !simulation.operation(id)!.outcome;
    count++
  ) {
    const next = deliverable(simulation).find(({ serves }) => serves === id);
    if (!next) break;
    const message = nameAmong(simulation, waitingFlights(simulation), next);
    perform({ settings, simulation }, { kind: 'deliver', message });
  }
  return ['ok', 'declined'].includes(simulation.operation(id)!.outcome ?? '');
}

function waitOf(stage: Stage, { id, op }: OperationRecord, client: string): RequestWait {
  const { simulation } = stage;
  const asked = hostAskedBy(simulation, client);
  const hosts = simulation.scenario.hosts.map((host) => host.id);
  const near = hosts.filter((host) => !areCutApart(simulation, client, host));
  const hasMessages = deliverable(simulation).some(({ serves }) => serves === id);
  if (haveQuorum(simulation, near, asked, op)) return hasMessages ? 'messages' : 'timeout';
  if (hasMessages && isAnsweredByDelivery(stage, id)) return 'messages';
  return haveQuorum(simulation, hosts, asked, op) ? 'cut' : 'crash';
}

/** The client's own earlier request that knew the version which the blamed one missed. */
const ownEvidence = ({ history }: Simulation, { client, blame, expected }: SessionViolation) =>
  history.findLast(
    (one) => one.client === client && one.id < blame && [one.id, one.seen?.id].includes(expected),
  )?.id;

function explained(
  simulation: Simulation,
  violation: Violation,
  session: SessionViolation | undefined,
): BoardViolation {
  const { kind, key, blame, wrongValue, operations, edges } = violation;
  const earlier = edges.find(({ to, why }) => to === blame && why === 'real-time')?.from;
  const forked = kind === 'fork' ? violation.versions.find((id) => id !== blame) : undefined;
  return {
    kind,
    key,
    blame,
    ...(wrongValue && { wrongValue }),
    other:
      forked ??
      (session && ownEvidence(simulation, session)) ??
      earlier ??
      operations.find((id) => id !== blame) ??
      null,
    isAppliedTwice: simulation.operation(blame)!.seen?.id === blame,
    ...explainViolation(violation, (id) => simulation.operation(id)),
  };
}

export function boardVerdicts(stage: Stage): BoardVerdicts {
  const { simulation } = stage;
  const measures = simulation.measures();
  const { violations, sessions } = measures;
  const requests = simulation.history.map((record): BoardRequest => {
    const { id, op, outcome, why, seen, data } = record;
    const client = simulation.scenario.clients[record.client]!.id;
    const wait = outcome === null ? waitOf(stage, record, client) : null;
    return {
      id,
      client,
      op,
      outcome,
      why: why ?? null,
      read: seen?.data ?? null,
      wrote: data ?? null,
      wait,
    };
  });
  const count = (...outcomes: readonly (Outcome | null)[]): number =>
    requests.filter(({ outcome }) => outcomes.includes(outcome)).length;
  const latest = violations.at(-1);
  const session = sessions.latest.find(({ blame }) => blame === latest?.blame);
  return {
    requests,
    consistency: {
      isLinearizable: !latest,
      open: count(null),
      violation: latest ? explained(simulation, latest, session) : null,
      blamed: [...new Set(violations.map(({ blame }) => blame))],
      session: session ?? null,
      lostWrites: wronglyLost(measures, simulation),
    },
    availability: {
      asked: requests.length,
      answered: count('ok', 'declined'),
      unanswered: count('failed', 'unknown'),
    },
  };
}
