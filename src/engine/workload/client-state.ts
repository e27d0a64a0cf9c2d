import type { Slot } from '../kernel/ports.ts';
import { isBefore } from '../model.ts';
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

export interface OpenOperation {
  readonly id: OperationId;
  readonly ordinal: number;
  readonly op: Operation;
  readonly shown: Content | undefined;
  /** Deadline of the current attempt and its automatic resends; Infinity during a backoff or in the waiting room. */
  deadline: Micros;
  /**
   * Retries made so far under the `retry` policy. `isInDoubt` is true if an earlier attempt with the same id may have
   * taken effect.
   */
  round: number;
  isInDoubt: boolean;
  /** Number of attempts sent in this retry round. `refused` counts those definitely refused. */
  attempts: number;
  refused: number;
  /** Time of the next attempt; Infinity means never. */
  againAt: Micros;
}

/** A request in the waiting room. A user's request is already in the history, so only its id is queued. */
export type QueuedRequest = Operation | OperationId;

export const NOTHING_SHOWN: ClientState['shown'] = {};

export interface ClientState {
  /** The sequence number of this client's next operation, whether from the user or the workload. */
  ordinal: number;
  /** Number of workload operations so far. `nextAt` is the time of the next one. */
  arrivals: number;
  nextAt: Micros;
  /** Jepsen-style process number, replaced after each unknown outcome. */
  process: number;
  open: OpenOperation | null;
  /** A finished operation that will be repeated under a new id after its backoff. */
  repeat: OpenOperation | null;
  /** The client's current site and coordinator. Changed by a `move` intervention. */
  place: number;
  slot: Slot;
  replica: ReplicaId;
  /** The last structured value that this client saw for each key. The record is replaced, never mutated. */
  shown: Readonly<Record<Key, Content>>;
  /** The highest log position seen in any reply; null if the service has no session guarantees. */
  position: LogPosition | null;
}

type Alarm = 'arrival' | 'deadline' | 'retry';
export const ALARMS: readonly Alarm[] = ['arrival', 'deadline', 'retry'];
export const tokenOf = (alarm: Alarm, ordinal: number): number =>
  ordinal * 3 + ALARMS.indexOf(alarm);
/** Token of the waiting room's timer, which runs as client 0's. No real operation number reaches 2 ** 24. */
export const ADMIT = tokenOf('arrival', 2 ** 24);

export function advanceSession(state: ClientState, reply: Reply | null | undefined): void {
  if (!reply?.position) return;
  if (!state.position || isBefore(state.position, reply.position)) state.position = reply.position;
}

/** Adds the `linearizable` flag, or else the session's log position, to a read request. */
export function asRead(request: Request, { position }: ClientState, linearizable = false): Request {
  if (linearizable) return { ...request, linearizable };
  return position ? { ...request, after: position } : request;
}
