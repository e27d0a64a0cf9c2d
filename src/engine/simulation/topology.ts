/** Resolves a validated scenario's ids to indexes, for the kernel, clients and metrics. */
import type { DataKind } from '../datatypes/record.ts';
import { KeyedRandom, createRandomPurpose } from '../kernel/random.ts';
import { isRequestOrReply } from '../kernel/envelopes.ts';
import type { ClientAccessHopSpec, HostSpec, ReplicaSpec, ServiceSpec } from '../kernel/spec.ts';
import type { TransitMessage } from '../kernel/transit.ts';
import type { IndexedScenario } from '../measure/world.ts';
import type { ProtocolTypes } from '../model.ts';
import type { NetworkSpec } from '../network/fibre-network.ts';
import type { ProtocolSetup } from '../protocol/record.ts';
import type { ClientConfig } from '../workload/client-config.ts';
import { protocolSetup } from '../scenario/protocol-setup.ts';
import { getProtocolRecord } from './plain-parts.ts';
import type { EngineParts } from './plain-parts.ts';
import { resolveServices } from '../scenario/presets.ts';
import type { ResolvedService } from '../scenario/presets.ts';
import type { ClientSettings, Scenario } from '../scenario/types.ts';
import { valueRulesOf } from './value-rules.ts';
import { walletsOf } from './wallets.ts';
import { nearestSites } from '../network/nearest.ts';

export interface Topology {
  readonly services: readonly ServiceSpec[];
  readonly hosts: readonly HostSpec[];
  readonly network: NetworkSpec;
  readonly clients: readonly ClientConfig[];
  readonly access: readonly ClientAccessHopSpec[];
  readonly world: IndexedScenario;
}

function indexOf(items: readonly { readonly id: string }[]): (id: string) => number {
  const positions = new Map(items.map(({ id }, position) => [id, position]));
  return (id) => {
    const position = positions.get(id);
    if (position === undefined) throw new Error(`nothing is called ${id}`);
    return position;
  };
}

function mergingIn(
  services: readonly ResolvedService[],
  parts: EngineParts,
): Pick<IndexedScenario, 'merges' | 'shows'> {
  if (!services.some(({ settings }) => settings.keys)) return { merges: null };
  const kinds = new Map(services.map(({ id, settings }) => [id, parts.kindsOf(settings)]));
  const keysWhere = (holds: (kind: DataKind) => boolean): ReadonlySet<string> =>
    new Set(
      services.flatMap(({ id, initial }) =>
        Object.keys(initial).flatMap((key) => (holds(kinds.get(id)!(key)) ? [`${id}/${key}`] : [])),
      ),
    );
  const apart = keysWhere(
    ({ join, storedResult }) => join !== undefined || storedResult !== undefined,
  );
  if (apart.size === 0) return { merges: null };
  return {
    merges: (service, key) => apart.has(`${service}/${key}`),
    ...(keysWhere(({ join }) => join !== undefined).size > 0 && {
      shows: (service, key, content) =>
        JSON.stringify(kinds.get(service)?.(key).show?.(content) ?? content.data),
    }),
  };
}

/** Returns a function that maps a label (`what`) to a random number, fixed for this seed and service. */
export const createServiceRandomSource = (seed: number, service: number): ProtocolSetup['draw'] => {
  const draws = new KeyedRandom(seed);
  return (what) => draws.uniform(createRandomPurpose(what), service, 0, 0, 0, 0, 0);
};

function serviceSpec(
  service: ResolvedService,
  index: number,
  scenario: Scenario,
  seed: number,
  parts: EngineParts,
): ServiceSpec {
  const hostIndex = indexOf(scenario.hosts);
  const record = getProtocolRecord(parts, service.protocol);
  const setup = protocolSetup(service, scenario, {
    draw: createServiceRandomSource(seed, index),
    kindOf: parts.kindsOf(service.settings),
  });
  const { protocol, configs, syncInterval } = record.build(setup);
  const replicas = service.hosts.map((id, replica): ReplicaSpec => {
    const host = hostIndex(id);
    const serviceMicros = scenario.hosts[host]!.serviceMicros ?? service.serviceMicros;
    return { host, config: configs[replica]!, syncInterval, serviceMicros };
  });
  const wrapped = parts.policies?.wrap(protocol, service.settings) ?? protocol;
  return { id: service.id, protocol: wrapped, replicas };
}

/**
 * Returns the largest clock drift that is safe under every protocol that the service could switch
 * to.
 */
function driftBoundOf(service: ResolvedService, scenario: Scenario, parts: EngineParts): number {
  const bounds = Object.values(parts.protocols).map(({ name, driftBound }) =>
    driftBound ? driftBound(protocolSetup(service, scenario, { protocol: name })) : Infinity,
  );
  return Math.min(...bounds);
}

/** Size of a client request or reply: a header and one value. */
const CLIENT_BYTES = 72;

function networkOf(
  scenario: Scenario,
  siteIndex: (id: string) => number,
  services: readonly ServiceSpec[],
): NetworkSpec {
  const { sites, detectionDelay, crossRegionDelay } = scenario;
  const regionOf = (site: string): string => sites[siteIndex(site)]!.region ?? '';
  const fibres = scenario.fibres.map(
    ({ a, b, latency, reverse, classes, loss, duplication, capacity }) => ({
      a: siteIndex(a),
      b: siteIndex(b),
      latency,
      loss: loss ?? 0,
      ...(reverse && { reverse }),
      ...(classes && { classes }),
      ...(duplication !== undefined && { duplication }),
      ...(capacity !== undefined && { capacity }),
      ...(crossRegionDelay !== undefined &&
        regionOf(a) !== regionOf(b) && { remote: crossRegionDelay }),
    }),
  );
  const paths = (scenario.paths ?? []).map((path) => ({
    ...path,
    from: siteIndex(path.from),
    to: siteIndex(path.to),
  }));
  // Simplification: message sizes always come from the protocol that the service started with. After a switch to
  // another protocol, each message counts as just a header.
  const bytes = (transit: TransitMessage): number =>
    isRequestOrReply(transit)
      ? CLIENT_BYTES
      : services[transit.service]!.protocol.bytes(transit.payload as ProtocolTypes['Message']);
  return { sites: sites.length, fibres, paths, detectionDelay, bytes };
}

/**
 * Returns a function that chooses the replica to which a client sends its requests. The client
 * keeps its `usual` replica unless another reachable replica is nearer. `turn` breaks ties between
 * equally near replicas, so that clients spread over them.
 */
function routerOf(
  { sites, fibres }: NetworkSpec,
  slots: IndexedScenario['slots'],
  place: number,
  usual: number,
  turn: number,
  { routesAroundCuts, failsOver }: ClientSettings,
): NonNullable<ClientConfig['nearest']> {
  const { service, replica: usualReplica } = slots[usual]!;
  const firstSlot = usual - usualReplica;
  const own = slots.filter((slot) => slot.service === service);
  return (cuts, isUp) => {
    if (!routesAroundCuts && isUp(usual)) return { slot: usual, replica: usualReplica };
    const candidates = own.filter(({ replica }) => !failsOver || isUp(firstSlot + replica));
    const nearest = nearestSites(
      sites,
      fibres.filter((_, fibre) => cuts[fibre]! < 0),
      place,
      candidates.map(({ site }) => site),
    ).map((index) => candidates[index]!.replica);
    const stays = nearest.length === 0 || nearest.includes(usualReplica);
    const replica = stays ? usualReplica : nearest[turn % nearest.length]!;
    return { slot: firstSlot + replica, replica };
  };
}

/** Resolves a scenario's ids to indexes. `seed` determines the run's random initial conditions. */
export function buildTopology(scenario: Scenario, seed: number, parts: EngineParts): Topology {
  const siteIndex = indexOf(scenario.sites);
  const hostIndex = indexOf(scenario.hosts);
  const hosts = scenario.hosts.map(
    ({ site, disk, clockOffset, clockDrift, queue, queueCounts }) => ({
      site: siteIndex(site),
      disk: disk ?? null,
      clockOffset: clockOffset ?? 0,
      ...(clockDrift !== undefined && { clockDrift }),
      ...(queue !== undefined && { queue }),
      ...(queueCounts && { queueCounts }),
    }),
  );
  const resolved = resolveServices(scenario, parts.rules);
  const services = resolved.map((service, index) =>
    serviceSpec(service, index, scenario, seed, parts),
  );
  const network = networkOf(scenario, siteIndex, services);
  const slots = services.flatMap(({ replicas }, service) =>
    replicas.map(({ host }, replica) => ({
      service,
      replica,
      host,
      site: hosts[host]!.site,
      drift: hosts[host]!.clockDrift ?? 0,
    })),
  );
  const serviceIndex = indexOf(services);
  const clientIndex = indexOf(scenario.clients);
  const mergedWrites = resolved.map(({ initial, settings }) => {
    const kindOf = parts.kindsOf(settings);
    return new Set(Object.keys(initial).filter((key) => kindOf(key).mergesWrites));
  });
  const clients = scenario.clients.map((client, index): ClientConfig => {
    const service = serviceIndex(client.service);
    const host = hostIndex(client.host);
    const slot = slots.findIndex(
      (candidate) => candidate.service === service && candidate.host === host,
    );
    const { retry } = scenario.services[client.service]!;
    return {
      ...(retry && { retry }),
      ...(mergedWrites[service]!.size > 0 && { mergedWrites: mergedWrites[service]! }),
      place: siteIndex(client.site),
      service: client.service,
      slot,
      replica: slots[slot]!.replica,
      ...((client.routesAroundCuts || client.failsOver) && {
        nearest: routerOf(network, slots, siteIndex(client.site), slot, index, client),
      }),
      ...(client.failsOver && { failsOver: true }),
      deadline: client.deadline,
      retries: client.retries ?? 0,
      ...(client.linearizableReads && { linearizableReads: true }),
      ...(client.retryAfter !== undefined && { retryAfter: client.retryAfter }),
      ...(client.workload && { workload: client.workload }),
      ...(client.follows && {
        follows: { client: clientIndex(client.follows.client), after: client.follows.after },
      }),
    };
  });
  const world: IndexedScenario = {
    sites: scenario.sites.length,
    fibres: network.fibres,
    slots,
    services: resolved.map((resolvedService, service) => ({
      name: resolvedService.id,
      agreesBy: services[service]!.protocol.agreesBy,
      slots: slots.flatMap((slot, at) => (slot.service === service ? [at] : [])),
      keys: Object.keys(resolvedService.initial),
      driftBound: driftBoundOf(resolvedService, scenario, parts),
    })),
    clientSlots: clients.map(({ slot }) => slot),
    ...mergingIn(resolved, parts),
    valueRules: valueRulesOf(resolved, parts),
    wallets: walletsOf(resolved, parts),
    overwrites: clients.some(({ workload }) => workload?.blind === true),
    duration: scenario.duration,
  };
  const access = scenario.clients.map((client) => ({
    site: siteIndex(client.site),
    delay: client.access,
  }));
  return { services, hosts, network, clients, access, world };
}
