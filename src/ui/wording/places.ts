/**
 * Looks up replicas' hosts and display names. A replica is named after its site, or after its host if the site has
 * several hosts.
 */
import type { Scenario } from '../../engine/internal.ts';
import type { Messages } from '../text/en.ts';
import { placeName } from '../text/names.ts';

export interface HostLookup {
  /** Returns the host id of the replica with this scenario-wide index (slot), or null if there is none. */
  readonly hostOfSlot: (slot: number) => string | null;
  /**
   * Returns the host of a peer: a replica in the same service as the replica `slot`. `slot` is a
   * scenario-wide index, while `id` is the peer's index within the service.
   */
  readonly hostOfPeer: (slot: number, id: number) => string | null;
  readonly hostName: (host: string | null) => string;
}

export function createHostLookup(words: Messages, scenario: Scenario): HostLookup {
  const services = Object.values(scenario.services).map(({ hosts }) => hosts);
  const slots = services.flatMap((hosts) => hosts.map((host) => ({ host, hosts })));
  const siteOf = new Map(scenario.hosts.map(({ id, site }) => [id, site]));
  const alone = (site: string): boolean =>
    scenario.hosts.filter((host) => host.site === site).length === 1;
  return {
    hostOfSlot: (slot) => slots[slot]?.host ?? null,
    hostOfPeer: (slot, id) => (slots[slot]?.hosts ?? services[0])?.[id] ?? null,
    hostName: (host) => {
      const site = siteOf.get(host ?? '') ?? '';
      return placeName(words, alone(site) ? site : (host ?? ''));
    },
  };
}
