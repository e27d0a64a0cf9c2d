/** A simulated client's state, and the tokens that identify its timers. */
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

/**
 * A request in the waiting room: a workload's operation, or just an id if the user made it, since that is already
 * recorded in the history.
 */
export type QueuedRequest = Operation | OperationId;

export const NOTHING_SHOWN: ClientState['shown'] = {};

export interface ClientState {
  /** The next operation ordinal. Counts both manual and workload operations. */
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
  /** The last content seen for each key with structured data. Replaced, never mutated. */
  shown: Readonly<Record<Key, Content>>;
  /** The highest log position seen in any reply; null if the service has no session guarantees. */
  position: LogPosition | null;
}

type Alarm = 'arrival' | 'deadline' | 'retry';
export const ALARMS: readonly Alarm[] = ['arrival', 'deadline', 'retry'];
export const tokenOf = (alarm: Alarm, ordinal: number): number =>
  ordinal * 3 + ALARMS.indexOf(alarm);
/**
 * Token of the waiting room's timer. It is set as a timer of client 0, with an operation number too high to collide
 * with a real one.
 */
export const ADMIT = tokenOf('arrival', 2 ** 24);

export function advanceSession(state: ClientState, reply: Reply | null | undefined): void {
  if (!reply?.position) return;
  if (!state.position || isBefore(state.position, reply.position)) state.position = reply.position;
}

/** Adds the session position and `linearizable` flag to a read, so a replica can decide whether to serve it locally. */
export function asRead(request: Request, { position }: ClientState, linearizable = false): Request {
  if (linearizable) return { ...request, linearizable };
  return position ? { ...request, after: position } : request;
}
