import type { Kernel } from '../kernel/kernel.ts';
import { isRelayed } from '../kernel/envelopes.ts';
import type { Flight, ReplicaView } from '../kernel/ports.ts';
import { clientOf, ordinalOf } from '../model.ts';
import type { Faults } from './simulation.ts';
import type { MessageSelector, Scenario } from '../scenario/types.ts';

export interface InFlightMessage extends Pick<
  Flight,
  'id' | 'from' | 'to' | 'messageClass' | 'serves'
> {
  readonly relayed: boolean;
}

interface Running {
  readonly now: number;
  readonly replicas: readonly ReplicaView[];
  flights(recentDeaths: number): readonly Flight[];
}

export const messagesInFlight = (running: Running): readonly InFlightMessage[] =>
  running
    .flights(0)
    .filter(({ status, sentAt }) => status !== 'died' && sentAt <= running.now)
    .map((flight) => {
      const { id, from, to, messageClass, serves } = flight;
      return { id, from, to, messageClass, serves, relayed: isRelayed(flight, running.replicas) };
    });

/** Describes a message so that an intervention can target it. Several messages may fit one description. */
export function toMessageSelector(
  { services, clients }: Pick<Scenario, 'services' | 'clients'>,
  { from, to, messageClass, relayed, serves }: Omit<InFlightMessage, 'id'>,
): MessageSelector {
  const hosts = Object.values(services).flatMap((service) => service.hosts);
  const client = serves === 0 ? undefined : clients[clientOf(serves)]?.id;
  return {
    class: messageClass,
    ...(from >= 0 && to >= 0 && { between: [hosts[from]!, hosts[to]!] }),
    ...(relayed && { relayed }),
    ...(client !== undefined && { serves: { client, operation: ordinalOf(serves) } }),
  };
}

/**
 * Builds a selector that matches only `message`. If earlier messages in `all` match the same
 * description, the selector includes an index (`nth`) to tell them apart.
 */
export function toUniqueMessageSelector(
  scenario: Pick<Scenario, 'services' | 'clients'>,
  message: InFlightMessage,
  all: readonly InFlightMessage[],
): MessageSelector {
  const name = toMessageSelector(scenario, message);
  const written = JSON.stringify(name);
  const isAlike = (other: InFlightMessage): boolean =>
    other.serves === message.serves &&
    other.messageClass === message.messageClass &&
    JSON.stringify(toMessageSelector(scenario, other)) === written;
  const nth = all.filter((other) => other.id < message.id && isAlike(other)).length;
  return nth > 0 ? { ...name, nth } : name;
}

/**
 * Returns the `messages` field of `Faults`: the messages that interventions are holding, and the
 * interventions that found no message. Returns an empty object if there are neither.
 */
export function activeMessageFaultsOf(
  scenario: Scenario,
  kernel: Kernel,
): Pick<Faults, 'messages'> {
  const { touched } = kernel;
  if (!touched?.any) return {};
  const { inVain } = touched;
  const flights = messagesInFlight(kernel);
  const held = flights.filter((flight) => touched.holds(flight));
  const named = held.map((flight) => [
    flight.id,
    toUniqueMessageSelector(scenario, flight, flights),
  ]);
  if (held.length + inVain.length === 0) return {};
  return { messages: { held: Object.fromEntries(named), inVain } };
}
