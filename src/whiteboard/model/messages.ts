/**
 * Lists and names the messages on a whiteboard that have been sent and are waiting for the user to
 * deliver or drop them. `Flight` is the simulator's record of a message in transit.
 */
import { crossesCut } from '../../engine/kernel/interception.ts';
import { isRelayed } from '../../engine/kernel/envelopes.ts';
import type { Flight } from '../../engine/kernel/ports.ts';
import type { HeldVersion, Key, Operation, OperationId } from '../../engine/model.ts';
import type { MessageSelector } from '../../engine/scenario/types.ts';
import { toMessageSelector } from '../../engine/simulation/message-name.ts';
import { typeOfMessage } from '../../engine/simulation/message-type.ts';
import type { Simulation } from '../../engine/simulation/simulation.ts';
import { blockedPairs } from './situation.ts';

/** The purpose of a message, in terms that are common to all protocols. */
export type MessagePurpose = (typeof PURPOSES)[keyof typeof PURPOSES] | 'commit' | 'confirm-leader';

const PURPOSES = {
  copy: 'write',
  'copy-ack': 'ack',
  'read-request': 'read',
  'read-reply': 'value',
  'read-repair': 'repair',
  'read-repair-ack': 'ack',
  heartbeat: 'heartbeat',
  handoff: 'hint',
  'handoff-ack': 'ack',
  merkle: 'anti-entropy',
  'merkle-versions': 'anti-entropy',
  'paxos-prepare': 'prepare',
  'paxos-promise': 'promise',
  'paxos-reject': 'refusal',
  'paxos-read': 'read',
  'paxos-read-reply': 'value',
  'paxos-propose': 'propose',
  'paxos-accepted': 'ack',
  'paxos-commit': 'write',
  'paxos-commit-ack': 'ack',
  'append-entries': 'entries',
  'append-entries-reply': 'ack',
  'install-snapshot': 'snapshot',
  'request-vote': 'vote-request',
  'request-vote-reply': 'vote',
  'pre-vote': 'pre-vote-request',
  'pre-vote-reply': 'vote',
  probe: 'probe',
  'probe-reply': 'probe-reply',
  forward: 'forward',
  'forward-reply': 'answer',
  'read-index': 'answer',
  'not-leader': 'refusal',
  custom: 'custom',
} as const;

export interface WaitingMessage {
  /** The message's id in the trace. */
  readonly id: number;
  /** The name by which the `deliver` and `drop` actions refer to the message. */
  readonly name: MessageSelector;
  readonly from: string;
  readonly to: string;
  readonly purpose: MessagePurpose;
  /**
   * The protocol's own name for this type of message. For a user-written protocol, it is the
   * message's `type` field.
   */
  readonly kind: string;
  /** The id of the client request that the message belongs to, or null if there is none. */
  readonly request: OperationId | null;
  /** The write operations that the message carries. */
  readonly writes: readonly Operation[];
  /**
   * The values that the message carries or reports. The list is empty if the message carries only
   * operations, as a log entry does.
   */
  readonly values: readonly { readonly key: Key; readonly data: number | null }[];
  /**
   * True if the message is a query or a reply for a request that has already ended. Such a message
   * carries no write, so the UI may hide it in a menu.
   */
  readonly isLate: boolean;
  /**
   * The reason why the message cannot be delivered now, or null if it can. A blocked message can
   * still be dropped.
   */
  readonly blockedBy: 'cut' | 'crash' | null;
}

/**
 * Returns the undelivered messages in the order in which they were sent. Messages sent at the same
 * time are ordered by receiver.
 */
export const waitingFlights = (simulation: Simulation): readonly Flight[] =>
  simulation
    .flights(0)
    .filter(({ status }) => status === 'waiting')
    .sort((a, b) => a.sentAt - b.sentAt || a.to - b.to);

/**
 * Returns what prevents a message's delivery: a cut, a crash, or null for nothing. Finding the
 * `blocked` pairs reads the whole run, so pass them when asking about many messages.
 */
export function deliveryBlocker(
  simulation: Simulation,
  { route, from, to }: Flight,
  blocked = blockedPairs(simulation),
): WaitingMessage['blockedBy'] {
  const { hosts } = simulation.scenario;
  const isBlocked = blocked.some(([a, b]) => a === hosts[from]!.id && b === hosts[to]!.id);
  if (isBlocked || crossesCut(route, simulation.cuts)) return 'cut';
  return simulation.replicas[to]!.up ? null : 'crash';
}

/** Returns the undelivered messages that no partition or crash currently blocks. */
export const deliverableFlights = (simulation: Simulation): readonly Flight[] =>
  waitingFlights(simulation).filter((flight) => !deliveryBlocker(simulation, flight));

/**
 * Returns the selector by which actions refer to `flight`. The selector includes the message's
 * position among the similar messages in `flights`. `toUniqueMessageSelector` gives the same
 * result, but is too slow when hundreds of messages are waiting.
 */
export function selectorForWaitingFlight(
  simulation: Simulation,
  flights: readonly Flight[],
  flight: Flight,
): MessageSelector {
  const { id, from, to, messageClass, serves } = flight;
  const relayed = isRelayed(flight, simulation.replicas);
  const nth = flights.filter(
    (other) =>
      other.id < id &&
      other.to === to &&
      other.from === from &&
      other.serves === serves &&
      other.messageClass === messageClass &&
      isRelayed(other, simulation.replicas) === relayed,
  ).length;
  const name = toMessageSelector(simulation.scenario, {
    from,
    to,
    messageClass,
    serves,
    relayed,
  });
  return nth > 0 ? { ...name, nth } : name;
}

const textOf = ({
  class: messageClass,
  between,
  relayed,
  serves,
  nth = 0,
}: MessageSelector): string =>
  [messageClass, between, relayed, serves?.client, serves?.operation, nth].join();

export function findFlightBySelector(
  simulation: Simulation,
  name: MessageSelector,
): Flight | undefined {
  const { hosts } = simulation.scenario;
  const flights = waitingFlights(simulation).filter(
    ({ from, to, messageClass }) =>
      messageClass === name.class &&
      hosts[from]!.id === name.between?.[0] &&
      hosts[to]!.id === name.between[1],
  );
  return flights.find(
    (flight) => textOf(selectorForWaitingFlight(simulation, flights, flight)) === textOf(name),
  );
}

/**
 * Returns whether `sent` is the reply to `delivered`. `sent` must be a message that was sent while
 * `delivered` was being handled.
 */
export function isReplyTo(delivered: Flight, sent: Flight): boolean {
  if (sent.from !== delivered.to || sent.to !== delivered.from) return false;
  if (sent.messageClass === 'answer') return true;
  // Do not count replication traffic as a reply, even though it can go back to the sender. For
  // example, a follower forwards a request to the leader. The leader then sends entries or a
  // heartbeat to every follower, including that one.
  return delivered.messageClass !== 'request' && !['request', 'copy'].includes(sent.messageClass);
}

interface Payload {
  readonly version?: HeldVersion | null;
  readonly versions?: readonly HeldVersion[];
  readonly proposal?: Payload;
  readonly granted?: boolean;
  readonly refused?: object | null;
}

function purposeOf(flight: Flight, served?: Operation): MessagePurpose {
  const { kind, messageClass, carries, payload } = flight;
  const purpose =
    PURPOSES[(kind === 'custom' ? kind : typeOfMessage(flight)) as keyof typeof PURPOSES];
  const { granted, refused } = payload as Payload;
  if (purpose !== 'probe-reply' && (granted === false || refused)) return 'refusal';
  if (purpose !== 'entries') return purpose;
  if (messageClass !== 'beat') return carries.length > 0 ? 'write' : 'entries';
  if (!served) return 'heartbeat';
  return served.f === 'read' ? 'confirm-leader' : 'commit';
}

function valuesIn({ version, versions = [], proposal }: Payload): WaitingMessage['values'] {
  if (proposal) return valuesIn(proposal);
  return (version ? [version] : versions).map(({ key, value }) => ({ key, data: value.data }));
}

export function waitingMessages(simulation: Simulation): readonly WaitingMessage[] {
  const { hosts } = simulation.scenario;
  const flights = waitingFlights(simulation);
  const blocked = blockedPairs(simulation);
  return flights.map((flight) => {
    const served = simulation.operation(flight.serves);
    const purpose = purposeOf(flight, served?.op);
    const isQuestion = ['read', 'value', 'ack', 'confirm-leader', 'prepare', 'promise'];
    return {
      id: flight.id,
      name: selectorForWaitingFlight(simulation, flights, flight),
      from: hosts[flight.from]!.id,
      to: hosts[flight.to]!.id,
      purpose,
      kind: typeOfMessage(flight),
      request: served?.id ?? null,
      writes: flight.carries.flatMap((id) => simulation.operation(id)?.op ?? []),
      values: valuesIn(flight.payload as Payload),
      isLate:
        Boolean(served?.outcome) && flight.carries.length === 0 && isQuestion.includes(purpose),
      blockedBy: deliveryBlocker(simulation, flight, blocked),
    };
  });
}
