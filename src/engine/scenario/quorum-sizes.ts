/** Computes how many replicas each consistency level of a service waits for. */
import { majorityThreshold } from '../quorum.ts';
import { resolveServiceInMode } from './presets.ts';
import type { ConsistencyLevelName, Mode, Scenario, ServiceSettings } from './types.ts';

/** The quorum that a consistency level requires, such as 2 (`need`) of 3 (`total`) replicas. */
export interface QuorumNeed {
  readonly need: number;
  readonly total: number;
  readonly where: 'anywhere' | 'own-region' | 'every-region';
}

/** Returns each region's replica count: its number of hosts, capped at Dynamo's `perRegion` setting. */
function regionsOf(scenario: Scenario, service: ServiceSettings): ReadonlyMap<string, number> {
  const siteOf = new Map(scenario.hosts.map(({ id, site }) => [id, site]));
  const regionOf = new Map(scenario.sites.map(({ id, region }) => [id, region ?? '']));
  const machines = new Map<string, number>();
  for (const host of service.hosts) {
    const region = regionOf.get(siteOf.get(host) ?? '') ?? '';
    machines.set(region, (machines.get(region) ?? 0) + 1);
  }
  const perRegion = service.dynamo?.perRegion ?? Infinity;
  return new Map(
    [...machines].map(([region, hostCount]) => [region, Math.min(perRegion, hostCount)]),
  );
}

const FIXED_SIZES: Partial<Record<ConsistencyLevelName, number>> = {
  ONE: 1,
  LOCAL_ONE: 1,
  TWO: 2,
  THREE: 3,
};

/**
 * Returns how many replicas a consistency level requires, out of `of`. For a regional level, `of`
 * counts the replicas of one region.
 */
function levelSize(level: ConsistencyLevelName | number, of: number): number {
  if (typeof level === 'number') return level;
  return level === 'ALL' ? of : (FIXED_SIZES[level] ?? majorityThreshold(of));
}

const isLocal = (level: ConsistencyLevelName | number): boolean =>
  level === 'LOCAL_ONE' || level === 'LOCAL_QUORUM' || level === 'LOCAL_SERIAL';

/**
 * Returns the hosts that may store data. With `coordinator: 'outside'`, the hosts that clients
 * connect to only coordinate requests, and are excluded.
 */
function storingHosts({ clients, services }: Scenario, id: string): readonly string[] {
  const { hosts, dynamo } = services[id]!;
  if (dynamo?.coordinator !== 'outside') return hosts;
  const asked = new Set(clients.flatMap(({ service, host }) => (service === id ? [host] : [])));
  return hosts.filter((host) => !asked.has(host));
}

/** Returns the read and write quorum sizes under `mode`, and whether the quorums are sloppy (`standIns`). */
export function serviceQuorumSizesOf(scenario: Scenario, serviceId: string, mode: Mode) {
  const service = scenario.services[serviceId]!;
  const { write, read, quorum } = resolveServiceInMode('', service, mode);
  const { n = Infinity, perRegion } = service.dynamo ?? {};
  const hosts = storingHosts(scenario, serviceId);
  const regions = [...regionsOf(scenario, { ...service, hosts: [...hosts] }).values()];
  const spread = regions.reduce((sum, replicaCount) => sum + replicaCount, 0);
  const replicas = perRegion === undefined ? Math.min(n, hosts.length) : spread;

  const needOf = (level: ConsistencyLevelName | number): QuorumNeed => {
    if ((!isLocal(level) && level !== 'EACH_QUORUM') || regions.length === 1)
      return { need: levelSize(level, replicas), total: replicas, where: 'anywhere' };
    // The quorum size can differ by region, so report the largest: that of the region with the most replicas.
    const total = Math.max(...regions);
    const where = isLocal(level) ? 'own-region' : 'every-region';
    return { need: levelSize(level, total), total, where };
  };
  const standIns = quorum === 'sloppy' && replicas < hosts.length;
  return { write: needOf(write), read: needOf(read), standIns };
}
