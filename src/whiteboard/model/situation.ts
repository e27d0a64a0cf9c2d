/**
 * Queries on a whiteboard's simulation: which replicas are up, which hosts can reach each other,
 * and which requests are still open.
 */
import type { OperationRecord } from '../../engine/history/history.ts';
import type { ReplicaView } from '../../engine/kernel/ports.ts';
import { clientOf, ordinalOf } from '../../engine/model.ts';
import type { OperationId } from '../../engine/model.ts';
import type { MessageSelector } from '../../engine/scenario/types.ts';
import type { Simulation } from '../../engine/simulation/simulation.ts';

/** Identifies a request by its client and its index among that client's requests. */
export type RequestRef = NonNullable<MessageSelector['serves']>;

export const requestRefOf = ({ scenario }: Simulation, id: OperationId): RequestRef => ({
  client: scenario.clients[clientOf(id)]!.id,
  operation: ordinalOf(id),
});

export const replicaOnHost = (simulation: Simulation, host: string): ReplicaView | undefined =>
  simulation.replicas[simulation.scenario.hosts.findIndex(({ id }) => id === host)];

export const isUp = (simulation: Simulation, host: string): boolean =>
  replicaOnHost(simulation, host)?.up ?? false;

/** Returns the fibres (network connections between sites) that are currently cut. */
export const currentlyCutFibres = ({ scenario, cuts }: Simulation) =>
  scenario.fibres.filter((_, at) => cuts[at]! >= 0);

/**
 * Returns the pairs of replicas that a replica-only partition separates. Such a partition leaves
 * the clients connected to both sides. It blocks pairs of replicas instead of cutting fibres,
 * because messages could bypass a cut fibre through a client's site.
 */
export function blockedPairs({ run }: Simulation): readonly [string, string][] {
  const latest = run.interventions.findLast(({ kind }) => kind === 'block' || kind === 'unblock');
  return latest?.kind === 'block' ? latest.pairs : [];
}

export const hasCut = (simulation: Simulation): boolean =>
  currentlyCutFibres(simulation).length > 0 || blockedPairs(simulation).length > 0;

/** Returns true if a replica-only partition blocks messages in this direction. */
export const isBlocked = (simulation: Simulation, from: string, to: string): boolean =>
  blockedPairs(simulation).some((pair) => pair[0] === from && pair[1] === to);

export const areSeparatedByPartition = (
  simulation: Simulation,
  first: string,
  second: string,
): boolean =>
  currentlyCutFibres(simulation).some(
    ({ a, b }) => (a === first && b === second) || (a === second && b === first),
  ) || isBlocked(simulation, first, second);

export const requestsOf = (simulation: Simulation, client: string): readonly OperationRecord[] =>
  simulation.operations.ofClient(simulation.scenario.clients.findIndex(({ id }) => id === client));

/** Returns the client's request that has not ended yet, if any. */
export const openRequestOf = (
  simulation: Simulation,
  client: string,
): OperationRecord | undefined =>
  requestsOf(simulation, client).find(({ outcome }) => outcome === null);

/** Returns the host to which the client last sent a request. */
export function hostContactedBy({ run, scenario }: Simulation, client: string): string {
  const move = run.interventions.findLast(
    (intervention) => intervention.kind === 'move' && intervention.client === client,
  );
  return move?.kind === 'move' ? move.host : scenario.clients.find(({ id }) => id === client)!.host;
}
