import { ordinalOf } from '../model.ts';
import type { Slot } from '../kernel/ports.ts';
import { isLogPositionBefore } from '../model.ts';
import type {
  Content,
  Key,
  LogPosition,
  Micros,
  Operation,
  OperationId,
  ReplicaId,
  Reply,
  Request,
} from '../model.ts';
import type { UnsentRequest } from '../history/request-log.ts';
import type { ClientConfig } from './client-config.ts';

/** The state of an operation that a client has started and not yet finished. */
export interface OpenOperation {
  readonly id: OperationId;
  readonly ordinal: number;
  readonly op: Operation;
  readonly lastSeenContent: Content | undefined;
  /**
   * When the current attempt times out. Automatic resends do not extend this deadline. It is
   * Infinity during a backoff, and while the request is in the waiting room.
   */
  deadline: Micros;
  /** The number of retries so far. */
  retryCount: number;
  /** True if an earlier attempt with the same operation id may have taken effect. */
  isInDoubt: boolean;
  /** How many times the request has been sent in the current try, including automatic resends. */
  attempts: number;
  /** How many of `attempts` are known to have been refused. */
  refusedAttempts: number;
  /** The time of the next attempt, or Infinity if there will be none. */
  nextAttemptAt: Micros;
}

/** A request in the waiting room. A manual request is already recorded in the history, so only its id is queued. */
export type QueuedRequest = UnsentRequest | OperationId;

const NOTHING_SHOWN: ClientState['lastSeenContent'] = {};

export interface ClientState {
  /** The sequence number of this client's next operation, whether from the user or the workload. */
  nextOrdinal: number;
  /** The number of workload operations so far. */
  arrivalCount: number;
  /** The time of the next workload operation. */
  nextArrivalAt: Micros;
  /**
   * The client's process number in the history. As in Jepsen, it is replaced after each unknown
   * outcome.
   */
  process: number;
  pendingOperation: OpenOperation | null;
  /** An operation that the client will retry under a new id once its backoff delay has passed, or null. */
  awaitingRetry: OpenOperation | null;
  /** The client's current site and coordinator. A `move` intervention changes them. */
  site: number;
  coordinator: Slot;
  replica: ReplicaId;
  /** For each key, the last structured value (such as a list) that this client saw. It is replaced, never mutated. */
  lastSeenContent: Readonly<Record<Key, Content>>;
  /**
   * The highest log position that the client has seen in any reply, or null if the service has no
   * session guarantees.
   */
  highestLogPosition: LogPosition | null;
}

type Alarm = 'arrival' | 'deadline' | 'retry';
export const CLIENT_ALARM_KINDS: readonly Alarm[] = ['arrival', 'deadline', 'retry'];
/**
 * Packs a timer's kind and an operation's sequence number into the token that identifies the timer
 * (alarm).
 */
export const alarmTokenOf = (alarm: Alarm, ordinal: number): number =>
  ordinal * 3 + CLIENT_ALARM_KINDS.indexOf(alarm);
/**
 * The token of the timer (alarm) that admits queued clients from the waiting room. Every timer must
 * belong to a client, so this one is scheduled for client 0. The token is large so that it cannot
 * clash with that client's own timers.
 */
export const ADMISSION_ALARM_TOKEN = alarmTokenOf('arrival', 2 ** 24);

export function advanceSessionLogPosition(
  state: ClientState,
  reply: Reply | null | undefined,
): void {
  if (!reply?.position) return;
  if (!state.highestLogPosition || isLogPositionBefore(state.highestLogPosition, reply.position))
    state.highestLogPosition = reply.position;
}

/**
 * Prepares a read request. A linearizable read gets the `linearizable` flag. Any other read carries the latest log
 * position that the client has seen, so that it is not served older data.
 */
export function prepareReadRequest(
  request: Request,
  { highestLogPosition }: ClientState,
  linearizable = false,
): Request {
  if (linearizable) return { ...request, linearizable };
  return highestLogPosition ? { ...request, after: highestLogPosition } : request;
}

export function createUnsentOperation(
  state: ClientState,
  id: OperationId,
  op: Operation,
  now: Micros,
): OpenOperation {
  const isAct = op.f === 'update' && op.change.kind === 'act';
  return {
    id,
    ordinal: ordinalOf(id),
    op,
    lastSeenContent: isAct ? state.lastSeenContent[op.key] : undefined,
    deadline: Infinity,
    retryCount: 0,
    isInDoubt: false,
    attempts: 0,
    refusedAttempts: 0,
    nextAttemptAt: now,
  };
}

export const initialClientState = (
  { place: site, slot: coordinator, replica }: ClientConfig,
  client: number,
): ClientState => ({
  nextOrdinal: 0,
  arrivalCount: 0,
  nextArrivalAt: 0,
  process: client,
  pendingOperation: null,
  awaitingRetry: null,
  site,
  coordinator,
  replica,
  lastSeenContent: NOTHING_SHOWN,
  highestLogPosition: null,
});
