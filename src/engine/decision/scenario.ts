/**
 * Builds a scenario for each consistency level. Each data centre is modelled as one site for its clients and one site
 * per replica.
 */
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { ENGINE_REVISION } from '../scenario/types.ts';
import type { ClientSettings, Fibre, LatencyClass, LatencySpec } from '../scenario/types.ts';
import type { Run, Scenario, ServiceSettings, Site } from '../scenario/types.ts';
import { LIMITS } from '../validation/limits.ts';
import { isSerial } from '../validation/level.ts';
import { cityNamed, foldedName } from './cities.ts';
import { DECISION_LIMITS, GRID_RUN_END, sumBy } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';

const PHONES = ['meera', 'kabir', 'divya'];
export const CLIENTS_MAX = LIMITS.clients - PHONES.length;
/** Simulated traffic is scaled down to this many requests per second per active data centre, on average. */
const MEAN_RATE_MAX = 10;
/** Minimum simulated requests per second per data centre, so that a quiet one yields enough samples. */
const RATE_MIN = 3;
const KEY_PREFIX = { money: 'wallet-', stock: 'item-', merges: 'count-' };
/** A map position at sea, for a data centre whose city is unknown or already has a data centre. */
const edge = (nth: number) => ({ lon: (nth % 2 === 0 ? 88 : 66) + (nth % 4), lat: 7 + nth * 0.8 });

const CLASSES =
  'request copy vote answer beat repair vote-reply beat-reply repair-reply copy-reply';

const constant = (ms: number): LatencySpec => ({
  kind: 'constant',
  micros: Math.max(1, Math.round(ms * 1000)),
});

/** Converts the user's data centres to sites. Site ids are kept short, because each link id joins two site ids. */
function hubsOf({ sites }: DecisionInput): Site[] {
  const hubs: Site[] = [];
  let abroad = 0;
  for (const { id: name } of sites) {
    const city = cityNamed(name);
    const plain = name.replace(/[^\w\u00c0-\u1fff\u3040-\ud7ff]+|_/g, ' ').trim();
    const short = plain.slice(0, 16).trim() || 'site';
    const wanted = city && foldedName(city.name) === foldedName(name) ? short.toLowerCase() : short;
    const isTaken = hubs.some(({ id }) => foldedName(id) === foldedName(wanted));
    const id = isTaken ? `${wanted}_${hubs.length + 1}` : wanted;
    const isFree = city && !hubs.some(({ lon, lat }) => lon === city.lon && lat === city.lat);
    const { lon, lat } = isFree ? city : edge(abroad++);
    hubs.push({ id, lon, lat, region: id });
  }
  return hubs;
}

function networkOf(decision: DecisionInput) {
  const { sites, roundTripsMs: trips } = decision;
  const hubs = hubsOf(decision);
  const hostsAt = hubs.map(({ id }, i) =>
    sites[i]!.replicas === 1
      ? [id]
      : Array.from({ length: sites[i]!.replicas }, (_, n) => `${id}-${n + 1}`),
  );
  // One-way latency from a replica to its data centre's hub: a quarter of that data centre's shortest round trip,
  // because a local round trip (replica, hub, replica and back) has four hops. A local round trip of 0 counts as 0.1
  // ms.
  const rackMs = trips.map((row, i) =>
    sites[i]!.replicas === 1 ? 0 : Math.min(...row.with(i, row[i]! || 0.1)) / 4,
  );
  const racks = hubs.flatMap((hub, i) =>
    hostsAt[i]!.filter((id) => id !== hub.id).map((id) => ({ id, hub, ms: rackMs[i]! })),
  );
  const oneWay = (i: number, j: number): number => trips[i]![j]! / 2 - rackMs[i]! - rackMs[j]!;
  const pairs = hubs.flatMap((_, i) => hubs.flatMap((__, j) => (i < j ? [[i, j] as const] : [])));
  const hasShortcut = pairs.some(([i, j]) =>
    hubs.some((_, k) => k !== i && k !== j && oneWay(i, k) + oneWay(k, j) < oneWay(i, j) + 0.01),
  );
  const longest = Math.max(...pairs.map(([i, j]) => oneWay(i, j)));
  const links = pairs.map(([i, j]): Fibre => {
    const [a, b, latency] = [hubs[i]!.id, hubs[j]!.id, constant(oneWay(i, j))];
    if (!hasShortcut) return { id: `${a}-${b}`, a, b, latency };
    // Routing minimises `latency`, so give all links the same value to keep messages on the direct link. The real delay
    // is set per message class, in `classes`.
    const classes = Object.fromEntries(
      CLASSES.split(' ').map((one) => [one as LatencyClass, latency]),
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

/** Index of the data centre in which a Raft leader gives the lowest mean write latency. */
export function leaderSiteOf({ sites, roundTripsMs: trips }: DecisionInput): number {
  const meanFrom = (leader: number): number => {
    const toReplicas = sites
      .flatMap(({ replicas }, i) => Array.from({ length: replicas }, () => trips[leader]![i]!))
      .toSorted((a, b) => a - b);
    const majority = toReplicas[Math.floor(toReplicas.length / 2)]!;
    return sumBy(sites, ({ rate }, i) => rate * (majority + trips[leader]![i]!));
  };
  const means = sites.map((_, i) => meanFrom(i));
  return means.indexOf(Math.min(...means));
}

/** The clients of one data centre. A client sends one request at a time, so `gap` must exceed the request deadline. */
export interface Traffic {
  readonly clients: number;
  /** Mean time between a client's requests. */
  readonly gap: Micros;
}

export const rateOf = (traffic: readonly Traffic[]): number =>
  sumBy(traffic, ({ clients, gap }) => (clients * SECOND) / gap);

/**
 * Computes the traffic to simulate at each site. High request rates are scaled down, which changes no outcome because
 * these runs model no processing time.
 */
export function gridTrafficOf({ sites, deadline }: DecisionInput): Traffic[] {
  const active = sites.filter(({ rate }) => rate > 0).length;
  const scale = Math.min(1, (MEAN_RATE_MAX * active) / sumBy(sites, ({ rate }) => rate));
  const shortest = 1.2 * deadline;
  return sites.map(({ rate, replicas }) => {
    if (rate === 0) return { clients: 0, gap: shortest };
    const wanted = Math.max(RATE_MIN, rate * scale);
    const even = replicas * Math.ceil((wanted * shortest) / SECOND / replicas);
    const clients = Math.min(even, Math.floor(CLIENTS_MAX / active));
    return { clients, gap: Math.max(shortest, (clients * SECOND) / wanted) };
  });
}

export const keyCountOf = (traffic: readonly Traffic[]): number =>
  Math.min(DECISION_LIMITS.keys, Math.ceil(2 * rateOf(traffic) - 0.001));

function levelSettings(
  { roundTripsMs, deadline }: DecisionInput,
  level: DecisionLevel,
  leader: string,
): Omit<ServiceSettings, 'hosts' | 'initial'> {
  if (level === 'RAFT') {
    const least = Math.round(Math.max(400, 3 * Math.max(...roundTripsMs.flat())) * 1000);
    const start = { [leader]: { elapsed: 2 * least } };
    return {
      mode: 'cp',
      raft: { electionTimeoutMin: least, electionTimeoutMax: 2 * least, start },
    };
  }
  // A Dynamo coordinator times out after 2 s by default, so raise that if the clients' deadline is longer.
  const dynamo = deadline > 2 * SECOND && { dynamo: { writeTimeout: deadline } };
  const read = level === 'EACH_QUORUM' ? 'LOCAL_QUORUM' : level;
  return { mode: 'tunable', read, write: level, ...dynamo };
}

export interface RunShape {
  readonly traffic: readonly Traffic[];
  readonly keys: number;
  readonly readShare: number;
  readonly serviceMicros?: Micros;
  /** When the clients stop; absent means never. */
  readonly end?: Micros;
}

/** Builds a fault-free run at consistency `level`. Its `sites` list starts with the data centres, in order. */
export function levelRun(decision: DecisionInput, level: DecisionLevel, shape: RunShape): Run {
  const { data, deadline } = decision;
  const { traffic, readShare, serviceMicros, end } = shape;
  const { hubs, hostsAt, sites, fibres } = networkOf(decision);
  const prefix = KEY_PREFIX[data];
  const keys = Array.from({ length: shape.keys }, (_, i) => `${prefix}${i + 1}`);
  const client = (id: string, site: number, nth: number): ClientSettings => ({
    id,
    site: hubs[site]!.id,
    service: 'main',
    host: hostsAt[site]![nth % hostsAt[site]!.length]!,
    access: constant(0),
    deadline,
  });
  const clients = traffic.flatMap(({ clients: length, gap }, site) => {
    const gapMin = Math.floor(Math.max(gap / 2, Math.min(deadline + 1, 0.9 * gap)));
    const workload = {
      kind: 'open-loop' as const,
      start: SECOND,
      ...(end !== undefined && { end }),
      gapMin,
      gapMax: Math.round(2 * gap - gapMin),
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
  const phones = PHONES.slice(0, hubs.length).map((id, site) => ({
    ...client(id, site, 0),
    key: keys[0]!,
  }));
  const hosts = hostsAt.flat();
  // Use no CRDT at the SERIAL levels: Paxos orders a key's updates itself and does not support CRDTs.
  const merges = data === 'merges' && !(level !== 'RAFT' && isSerial(level));
  const service: ServiceSettings = {
    ...levelSettings(decision, level, hostsAt[leaderSiteOf(decision)]![0]!),
    switchable: true,
    hosts,
    initial: Object.fromEntries(keys.map((key) => [key, data === 'merges' ? 0 : 5000])),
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
