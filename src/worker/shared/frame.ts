/**
 * Packs a frame of the map into a Float64Array of integers, which the worker can transfer to the
 * page without copying. The array holds a header (time, prefixHash, and the numbers of replicas and
 * messages), followed by the fields of each replica and each message. `VOID` marks a missing value.
 */
import type {
  MessageClass,
  Micros,
  OperationId,
  ReplicaStatusFacts,
} from '../../engine/internal.ts';

/**
 * How prominently the map draws a message. `hero` is one of the user's requests, or the reply to
 * it. `related` is any other message that serves such a request, or an election vote.
 */
export type MessageProminence = 'hero' | 'related' | 'background';

/** The message kinds that the map can label with their protocol name. */
const KINDS = [
  'other',
  'request',
  'reply',
  'append-entries',
  'append-entries-reply',
  'install-snapshot',
  'request-vote',
  'request-vote-reply',
  'pre-vote',
  'pre-vote-reply',
  'forward',
  'forward-reply',
  'read-index',
  'not-leader',
  'timeout-now',
  'heartbeat',
  'read-request',
  'read-reply',
  'copy',
  'copy-ack',
  'pass-on',
  'pass-back',
  'read-repair',
  'read-repair-ack',
  'handoff',
  'handoff-ack',
  'merkle',
  'merkle-versions',
  'paxos-prepare',
  'paxos-promise',
  'paxos-reject',
  'paxos-read',
  'paxos-read-reply',
  'paxos-propose',
  'paxos-accepted',
  'paxos-commit',
  'paxos-commit-ack',
  'health-check',
  'transaction',
  'blocks',
  'tip',
  'get-blocks',
  'proposal',
  'prevote',
  'precommit',
  'gossip',
  'commit',
] as const;
export type MessageKind = (typeof KINDS)[number];

const KIND_INDEX: ReadonlyMap<string, number> = new Map(KINDS.map((kind, index) => [kind, index]));

export const toMessageKind = (kind: string): MessageKind => KINDS[KIND_INDEX.get(kind) ?? 0]!;

export interface ReplicaFrame {
  readonly up: boolean;
  /** True if the replica keeps its state but processes nothing. Implies `up`. */
  readonly paused: boolean;
  readonly role: ReplicaStatusFacts['role'];
  /** The replica's term if it is the leader or runs a user's Raft, otherwise 0. */
  readonly term: number;
  /**
   * This replica's value for the displayed key, in whole rupees. It is null if the value is absent
   * or unreadable.
   */
  readonly value: number | null;
  /** True if the replica is missing an acknowledged write that another replica has. */
  readonly stale: boolean;
  /**
   * The remaining part of the election timeout, in thousandths, for a Raft follower or candidate.
   * It is null for other replicas.
   */
  readonly timeoutLeft: number | null;
  /** True if the replica has an election timeout running and has missed a heartbeat. */
  readonly isOverdue: boolean;
}

/** A message in flight, as the map draws it in one frame. */
export interface FlightFrame {
  readonly id: number;
  readonly messageClass: MessageClass;
  readonly kind: MessageKind;
  readonly prominence: MessageProminence;
  /** The sender and the receiver. Each is a replica's index (slot), or -(c + 1) for client c. */
  readonly from: number;
  readonly to: number;
  /**
   * The index of the fibre (a connection between two sites) that the message is on or waiting to
   * enter, or -1 if the message is between a client and its site.
   */
  readonly fibre: number;
  /** If the message is between a client and its site, that client's index. Otherwise -1. */
  readonly client: number;
  /**
   * The message's position in thousandths of the way, measured from the fibre's end `a`, or from
   * the client if the message is not on a fibre.
   */
  readonly positionPerMille: number;
  /**
   * The direction of travel: 1 towards the fibre's end `b` or from a client towards its site, and
   * otherwise -1.
   */
  readonly direction: 1 | -1;
  readonly isDropped: boolean;
  /** The simulated time at which the message was dropped, or 0 if it was not dropped. */
  readonly droppedAt: Micros;
  /** The client operation that the message serves, or 0 for background traffic. */
  readonly serves: OperationId;
  /** True for a client's request or reply that one replica forwards to another. */
  readonly relayed: boolean;
}

export interface Frame {
  readonly time: Micros;
  /** The first 32 bits of the trace hash, which covers every event up to `time`. */
  readonly prefixHash: number;
  /** Replica states, ordered by service and then by replica. */
  readonly replicas: readonly ReplicaFrame[];
  readonly flights: readonly FlightFrame[];
}

const HEADER = 4;
const REPLICA_FIELDS = 4;
const FLIGHT_FIELDS = 9;
const VOID = -(2 ** 53) + 1;

const ROLES = ['leader', 'follower', 'candidate', 'member'] as const;
const CLASSES = ['request', 'copy', 'vote', 'answer', 'beat', 'repair'] as const;
const WEIGHTS = ['hero', 'related', 'background'] as const;

/** Returns the number of array elements in a packed frame with this many replicas and messages. */
export function frameLength(replicas: number, flights: number): number {
  return HEADER + replicas * REPLICA_FIELDS + flights * FLIGHT_FIELDS;
}

/** Packs a frame, reusing `spare` (a buffer returned by the page) if it is large enough. */
export function encodeFrame(frame: Frame, spare?: Float64Array): Float64Array {
  const length = frameLength(frame.replicas.length, frame.flights.length);
  // Allocate 50% extra, so that growing traffic does not reallocate every frame.
  const block = spare && spare.length >= length ? spare : new Float64Array(length + (length >> 1));
  block[0] = frame.time;
  block[1] = frame.prefixHash;
  block[2] = frame.replicas.length;
  block[3] = frame.flights.length;
  let i = HEADER;
  for (const replica of frame.replicas) {
    block[i++] =
      (replica.up ? 1 : 0) +
      (replica.stale ? 2 : 0) +
      (replica.paused ? 4 : 0) +
      (replica.isOverdue ? 8 : 0);
    block[i++] = ROLES.indexOf(replica.role) + ROLES.length * replica.term;
    block[i++] = replica.value ?? VOID;
    block[i++] = replica.timeoutLeft ?? VOID;
  }
  for (const flight of frame.flights) {
    block[i++] = flight.id;
    block[i++] =
      KIND_INDEX.get(flight.kind)! * 256 +
      CLASSES.indexOf(flight.messageClass) * 32 +
      (flight.relayed ? 16 : 0) +
      WEIGHTS.indexOf(flight.prominence) * 4 +
      (flight.direction === 1 ? 2 : 0) +
      (flight.isDropped ? 1 : 0);
    block[i++] = flight.from;
    block[i++] = flight.to;
    block[i++] = flight.fibre;
    block[i++] = flight.client;
    block[i++] = flight.positionPerMille;
    block[i++] = flight.droppedAt;
    block[i++] = flight.serves;
  }
  return block;
}

export function decodeFrame(block: Float64Array): Frame {
  const at = (i: number): number => {
    const value = block[i];
    if (value === undefined) throw new RangeError('frame block cut short');
    return value;
  };
  const replicas: ReplicaFrame[] = [];
  const flights: FlightFrame[] = [];
  let i = HEADER;
  for (let n = at(2); n > 0; n--, i += REPLICA_FIELDS) {
    const flags = at(i);
    const value = at(i + 2);
    const timeoutLeft = at(i + 3);
    replicas.push({
      up: flags % 2 === 1,
      stale: (flags & 2) === 2,
      paused: (flags & 4) === 4,
      role: ROLES[at(i + 1) % ROLES.length] ?? 'member',
      term: Math.floor(at(i + 1) / ROLES.length),
      value: value === VOID ? null : value,
      timeoutLeft: timeoutLeft === VOID ? null : timeoutLeft,
      isOverdue: (flags & 8) === 8,
    });
  }
  for (let n = at(3); n > 0; n--, i += FLIGHT_FIELDS) {
    const packed = at(i + 1);
    flights.push({
      id: at(i),
      messageClass: CLASSES[(packed >> 5) & 7] ?? 'request',
      kind: KINDS[packed >> 8] ?? 'other',
      prominence: WEIGHTS[(packed >> 2) & 3] ?? 'background',
      direction: (packed & 2) === 2 ? 1 : -1,
      isDropped: (packed & 1) === 1,
      from: at(i + 2),
      to: at(i + 3),
      fibre: at(i + 4),
      client: at(i + 5),
      positionPerMille: at(i + 6),
      droppedAt: at(i + 7),
      serves: at(i + 8),
      relayed: (packed & 16) === 16,
    });
  }
  return { time: at(0), prefixHash: at(1), replicas, flights };
}
