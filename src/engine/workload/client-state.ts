/** What a simulated client remembers, and the tokens that name its alarms. */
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
  /** End of the current try; Infinity during a backoff and in the waiting room. */
  deadline: Micros;
  /** Number of earlier tries under the `retry` policy. `isInDoubt`: one with this id may have taken effect. */
  round: number;
  isInDoubt: boolean;
  /** Attempts sent in this try, and how many of them were definitely refused. */
  attempts: number;
  refused: number;
  /** Time of the next attempt; Infinity means never. */
  againAt: Micros;
}

/** A workload's request, or the id of a user's. That one is already in the history, so that its phone shows it. */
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
  /** The highest log position that a reply has carried; null if the service keeps no sessions. */
  position: LogPosition | null;
}

type Alarm = 'arrival' | 'deadline' | 'retry';
export const ALARMS: readonly Alarm[] = ['arrival', 'deadline', 'retry'];
export const tokenOf = (alarm: Alarm, ordinal: number): number =>
  ordinal * 3 + ALARMS.indexOf(alarm);
/** The waiting room's alarm, set for client 0 with an ordinal that no operation has. */
export const ADMIT = tokenOf('arrival', 2 ** 24);

export function advanceSession(state: ClientState, reply: Reply | null | undefined): void {
  if (!reply?.position) return;
  if (!state.position || isBefore(state.position, reply.position)) state.position = reply.position;
}

/** Adds to a read what a replica needs to decide whether it may answer from its own state. */
export function asRead(request: Request, { position }: ClientState, linearizable = false): Request {
  if (linearizable) return { ...request, linearizable };
  return position ? { ...request, after: position } : request;
}
