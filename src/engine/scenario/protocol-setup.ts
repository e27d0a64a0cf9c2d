import type { DataKindLookup } from '../datatypes/record.ts';
import { walletKindForEveryKey } from '../datatypes/wallet/record.ts';
import type { ReplicaId } from '../model.ts';
import { replicaIdsOnHosts } from '../protocol/record.ts';
import type { ProtocolSetup } from '../protocol/record.ts';
import { protocolSettingsOf } from './presets.ts';
import type { ResolvedService } from './presets.ts';
import type { Scenario } from './types.ts';

const nothingRuns = (): number => 0;

/**
 * Builds the configuration that a service's protocol receives. `draw` is the source of randomness.
 * A caller that only inspects the configuration, and does not run the protocol, omits it.
 */
export function protocolSetup(
  service: ResolvedService,
  { sites, hosts, clients }: Pick<Scenario, 'sites' | 'hosts' | 'clients'>,
  {
    protocol = service.protocol,
    draw = nothingRuns,
    kindOf = walletKindForEveryKey,
  }: Partial<Options> = {},
): ProtocolSetup {
  const { id, settings, initial, read, write, quorum, readRepair } = service;
  return {
    hosts: service.hosts,
    initial,
    kindOf,
    read,
    write,
    quorum,
    readRepair,
    settings: protocolSettingsOf(settings, protocol),
    regions: () => {
      const regionOf = new Map(sites.map((site) => [site.id, site.region ?? '']));
      const siteOf = new Map(hosts.map((host) => [host.id, host.site]));
      return service.hosts.map((host) => regionOf.get(siteOf.get(host) ?? '') ?? '');
    },
    asked: (): ReplicaId[] =>
      replicaIdsOnHosts(
        service.hosts,
        clients.flatMap((client) => (client.service === id ? [client.host] : [])),
      ),
    deadlineOf: (client) => clients[client]?.deadline ?? Infinity,
    draw,
  };
}

interface Options {
  readonly protocol: string;
  readonly draw: ProtocolSetup['draw'];
  readonly kindOf: DataKindLookup;
}
