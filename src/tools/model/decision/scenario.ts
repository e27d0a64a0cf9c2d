/**
 * Builds a scenario for each consistency level. Each data centre is modelled as one site for its clients and one site
 * per replica.
 */
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import { ENGINE_REVISION } from '../../../engine/scenario/types.ts';
import type {
  ClientSettings,
  Fibre,
  LatencyClass,
  LatencySpec,
} from '../../../engine/scenario/types.ts';
import type { Run, Scenario, ServiceSettings, Site } from '../../../engine/scenario/types.ts';
import { findCityByName, normalizeName } from '../../../engine/scenario/cities.ts';
import { GRID_RUN_END } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import { canonicalSiteOrder, homeSitesOf, leaderSiteOf, usesPaxos } from './placement.ts';
import { dynamoTimersOf, raftTimersOf } from './timers.ts';
import { MANUAL_CLIENT_IDS } from './traffic.ts';
import type { SiteTraffic } from './traffic.ts';

const KEY_PREFIX = { money: 'wallet-', stock: 'item-', merges: 'count-' };
/**
 * Returns map coordinates for the `nth` site in a schematic diagram: an arc outside the land area.
 * The diagram is used when the sites cannot be drawn at real cities, because their names do not all
 * identify different cities on the map.
 */
function inDiagram(nth: number, of: number) {
  const x = (2 * nth) / (of - 1) - 1;
  return { lon: 80 + 6 * x, lat: 52 - 6 * x * x };
}

const CLASSES =
  'request copy vote answer beat repair vote-reply beat-reply repair-reply copy-reply';

const constant = (ms: number): LatencySpec => ({
  kind: 'constant',
  micros: Math.max(1, Math.round(ms * 1000)),
});

/**
 * Returns a hub for each of the user's data centres: the site that connects its replicas and
 * clients. Site ids are kept short, because the id of a fibre (a connection between two sites)
 * joins two of them.
 */
function hubsOf({ sites }: DecisionInput): Site[] {
  const hubs: Site[] = [];
  const isOnMap =
    new Set(sites.flatMap(({ id }) => findCityByName(id)?.name ?? [])).size === sites.length;
  for (const { id: name } of sites) {
    const city = findCityByName(name);
    const plain = name.replace(/[^\w\u00c0-\u1fff\u3040-\ud7ff]+|_/g, ' ').trim();
    const short = plain.slice(0, 16).trim() || 'site';
    const wanted =
      city && normalizeName(city.name) === normalizeName(name) ? short.toLowerCase() : short;
    const isTaken = hubs.some(({ id }) => normalizeName(id) === normalizeName(wanted));
    const id = isTaken ? `${wanted}_${hubs.length + 1}` : wanted;
    const { lon, lat } = isOnMap ? city! : inDiagram(hubs.length, sites.length);
    hubs.push({ id, lon, lat, region: id });
  }
  return hubs;
}

function networkOf(decision: DecisionInput, order: readonly number[]) {
  const { sites, roundTripsMs: trips } = decision;
  const hubs = hubsOf(decision);
  const hostsAt = hubs.map(({ id }, i) =>
    Array.from({ length: sites[i]!.replicas }, (_, n) => `${id}-${n + 1}`),
  );
  // Compute the one-way latency between a replica and its hub, the site that connects all replicas
  // of a data centre. A round trip between two local replicas has four such hops, so take a quarter
  // of the data centre's shortest round trip. A local round trip of 0 counts as 0.1 ms.
  const rackMs = trips.map((row, i) =>
    sites[i]!.replicas <= 1 ? 0 : Math.min(...row.with(i, row[i]! || 0.1)) / 4,
  );
  const racks = order.flatMap((i) =>
    hostsAt[i]!.map((id) => ({ id, hub: hubs[i]!, ms: rackMs[i]! })),
  );
  const oneWay = (i: number, j: number): number => trips[i]![j]! / 2 - rackMs[i]! - rackMs[j]!;
  const pairs = order.flatMap((i, nth) => order.slice(nth + 1).map((j) => [i, j] as const));
  const hasShortcut = pairs.some(([i, j]) =>
    hubs.some((_, k) => k !== i && k !== j && oneWay(i, k) + oneWay(k, j) < oneWay(i, j) + 0.01),
  );
  const longest = Math.max(...pairs.map(([i, j]) => oneWay(i, j)));
  const links = pairs.map(([i, j]): Fibre => {
    const a = hubs[i]!.id;
    const b = hubs[j]!.id;
    const latency = constant(oneWay(i, j));
    if (!hasShortcut) return { id: `${a}-${b}`, a, b, latency };
    // Messages must use the direct fibres, even though a detour through a third data centre is as
    // fast here. Routing picks the path with the least total `latency`, so give all fibres the same
    // `latency`. The real delay goes in `classes`, which sets it for each class of message.
    const classes = Object.fromEntries(
      CLASSES.split(' ').map((messageClass) => [messageClass as LatencyClass, latency]),
    );
    return { id: `${a}-${b}`, a, b, latency: constant(longest), classes };
  });
  return {
    hubs,
    hostsAt,
    sites: [...hubs, ...racks.map(({ id, hub }) => ({ ...hub, id }))],
    fibres: [
      ...links,
      ...racks.map(({ id, hub, ms }) => ({
        id: `${id}-link`,
        a: id,
        b: hub.id,
        latency: constant(ms),
      })),
    ],
  };
}

/** Returns, for each replica of a scenario that `buildLevelRun` built, the index of its data centre. */
export function replicaSitesOf({ sites, hosts }: Scenario): number[] {
  const regions = new Map(sites.map(({ id, region }) => [id, region]));
  return hosts.map(({ site }) => sites.findIndex(({ id }) => id === regions.get(site)));
}

function levelSettings(
  decision: DecisionInput,
  level: DecisionLevel,
  leader: string,
): Omit<ServiceSettings, 'hosts' | 'initial'> {
  if (level === 'RAFT') {
    const { heartbeatMs, electionMs } = raftTimersOf(decision);
    // As in etcd, draw each timer from one to two election timeouts, and let a follower ignore vote
    // requests while its leader is alive.
    const raft = {
      heartbeat: heartbeatMs * 1000,
      electionTimeoutMin: electionMs * 1000,
      electionTimeoutMax: electionMs * 2000,
      stickyLeader: true,
      start: { [leader]: { elapsed: electionMs * 2000 } },
    };
    return { mode: 'cp', raft };
  }
  const { writeMs, readMs, suspectMs } = dynamoTimersOf(decision);
  const dynamo = {
    writeTimeout: writeMs * 1000,
    readTimeout: readMs * 1000,
    suspectAfter: suspectMs * 1000,
    ...(decision.data === 'merges' && !usesPaxos(level) && { localUpdates: true }),
  };
  const read = level === 'EACH_QUORUM' ? 'LOCAL_QUORUM' : level;
  return { mode: 'tunable', read, write: level, dynamo };
}

export interface LevelRunOptions {
  readonly traffic: readonly SiteTraffic[];
  readonly keyCount: number;
  readonly readShare: number;
  readonly serviceMicros?: Micros;
  /** The time at which the clients stop sending requests. If it is absent, they never stop. */
  readonly endTime?: Micros;
}

/** Builds a fault-free run at consistency `level`. Its `sites` list starts with the data centres, in order. */
export function buildLevelRun(
  decision: DecisionInput,
  level: DecisionLevel,
  shape: LevelRunOptions,
): Run {
  const { data, deadline } = decision;
  const { traffic, readShare, serviceMicros, endTime } = shape;
  const order = canonicalSiteOrder(decision);
  const homes = homeSitesOf(decision);
  const { hubs, hostsAt, sites, fibres } = networkOf(decision, order);
  const prefix = KEY_PREFIX[data];
  const keys = Array.from({ length: shape.keyCount }, (_, i) => `${prefix}${i + 1}`);
  const client = (id: string, site: number, nth: number): ClientSettings => ({
    id,
    site: hubs[site]!.id,
    service: 'main',
    host: hostsAt[homes[site]!]![nth % hostsAt[homes[site]!]!.length]!,
    access: constant(0),
    deadline,
  });
  const clients = order.flatMap((site) => {
    const { clientCount: length, meanRequestInterval } = traffic[site]!;
    const gapMin = Math.floor(
      Math.max(meanRequestInterval / 2, Math.min(deadline + 1, 0.9 * meanRequestInterval)),
    );
    const workload = {
      kind: 'open-loop' as const,
      start: SECOND,
      ...(endTime !== undefined && { end: endTime }),
      gapMin,
      gapMax: Math.round(2 * meanRequestInterval - gapMin),
      keys,
      readShare,
      payMin: 1,
      payMax: data === 'money' ? 20 : 1,
      ...(data === 'merges' && { change: 'add' as const }),
    };
    return Array.from({ length }, (_, nth) => ({
      ...client(`${hubs[site]!.id}-client-${nth + 1}`, site, nth),
      deadline: Math.min(deadline, gapMin - 1),
      workload,
    }));
  });
  const hosting = order.filter((site) => homes[site] === site);
  const phones = MANUAL_CLIENT_IDS.slice(0, hosting.length).map((id, nth) => ({
    ...client(id, hosting[nth]!, 0),
    key: keys[0]!,
  }));
  const hosts = order.flatMap((site) => hostsAt[site]!);
  // Use no CRDT at the SERIAL levels: Paxos orders a key's updates itself and does not support CRDTs.
  const merges = data === 'merges' && !usesPaxos(level);
  const service: ServiceSettings = {
    ...levelSettings(decision, level, hostsAt[leaderSiteOf(decision)]![0]!),
    switchable: true,
    hosts,
    initial: Object.fromEntries(keys.map((key) => [key, data === 'merges' ? 0 : 50_000])),
    ...(data !== 'money' && {
      keys: { [prefix]: { kind: 'counter', ...(merges && { join: 'merge' }) } },
    }),
    ...(serviceMicros !== undefined && { serviceMicros }),
  };
  const scenario: Scenario = {
    version: 1,
    name: level,
    duration: GRID_RUN_END,
    detectionDelay: 200_000,
    sites,
    fibres,
    hosts: hosts.map((id) => ({ id, site: id })),
    services: { main: service },
    clients: [...clients, ...phones],
    cuts: [],
    timeline: [],
  };
  return { scenario, settings: [], seed: 1, interventions: [], engineRevision: ENGINE_REVISION };
}
