/**
 * Routes calls between services. If the called service has a replica on the caller's host, a call
 * tries that replica first. It then tries the other replicas, nearest first.
 */
import { createCallBuilderFactory } from '../kernel/calls.ts';
import type { CallBuilderFactory } from '../kernel/calls.ts';
import { expectedDelay } from '../kernel/delay.ts';
import type { Slot } from '../kernel/ports.ts';
import { distancesToSite } from '../network/routing.ts';
import type { Topology } from './topology.ts';

export function createCallRouter({
  services,
  hosts,
  network,
}: Pick<Topology, 'services' | 'hosts' | 'network'>): CallBuilderFactory {
  const { sites, fibres } = network;
  const open = fibres.map(({ a, b, latency }) => ({
    a,
    b,
    cost: Math.max(1, expectedDelay(latency)),
  }));
  const slots = services.flatMap(({ id, replicas }) =>
    replicas.map(({ host }) => ({ service: id, host, site: hosts[host]!.site })),
  );
  const known = new Map<string, readonly Slot[]>();
  const replicasByDistance = (from: Slot, service: string): readonly Slot[] => {
    const { host, site } = slots[from]!;
    const away = distancesToSite(sites, open, site);
    const distanceTo = (slot: Slot): number =>
      slots[slot]!.host === host ? -1 : away[slots[slot]!.site]!;
    return slots
      .flatMap((candidate, slot) => (candidate.service === service ? [slot] : []))
      .toSorted((a, b) => distanceTo(a) - distanceTo(b) || a - b);
  };
  return createCallBuilderFactory((from, service) => {
    const name = `${from}/${service}`;
    const replicas = known.get(name) ?? replicasByDistance(from, service);
    known.set(name, replicas);
    return replicas;
  });
}
