/**
 * Decides which clients, replicas and services share a lane (one timeline in a space-time diagram),
 * and puts the lanes in order.
 */
import type { Endpoint, Slot } from '../kernel/ports.ts';
import type { ReplicaId } from '../model.ts';
import { majorityThreshold } from '../quorum.ts';
import type { DiagramTrace } from './trace.ts';
import type { DiagramLane, ElectionStatus } from './types.ts';

/**
 * A participant (`party` in the code) of the diagram: a client, a replica or a whole service. It
 * becomes a lane once it has been given a position.
 */
export interface DiagramParticipant extends Pick<DiagramLane, 'id' | 'kind'> {
  /**
   * The replicas that the lane represents. A client has none, unless it coordinates its own
   * requests.
   */
  readonly slots: readonly Slot[];
  /** The index of the participant's site in the scenario. */
  readonly site: number;
}

/** Returns the participant that a message's sender or receiver belongs to. */
export type ParticipantLookup = (end: Endpoint) => DiagramParticipant;

/**
 * Creates the lookup from message endpoints to participants. If the requests involve several
 * services, all the replicas of a service share one participant.
 */
export function createParticipantLookup({
  simulation,
  keys,
  requests,
}: DiagramTrace): ParticipantLookup {
  const { scenario, replicas } = simulation;
  const services = Object.entries(scenario.services);
  const siteOf = (id: string): number => scenario.sites.findIndex((site) => site.id === id);
  const clients = scenario.clients.map(({ id, site }, client) => ({
    id,
    kind: 'client' as const,
    slots: [] as Slot[],
    site: requests.findLast((request) => request.client === client)?.place ?? siteOf(site),
  }));
  const isAcrossServices = keys.filter(Boolean).length > 1;
  const byService = new Map<number, DiagramParticipant>();
  const bySlot = replicas.map(({ slot, service, host }): DiagramParticipant => {
    const [name, settings] = services[service]!;
    const { id, site } = scenario.hosts[host]!;
    const own = { id, kind: 'replica', slots: [slot], site: siteOf(site) } as const;
    if (isAcrossServices) {
      const slots = replicas.flatMap((replica) =>
        replica.service === service ? replica.slot : [],
      );
      if (!byService.has(service))
        byService.set(service, { ...own, id: name, kind: 'service', slots });
      return byService.get(service)!;
    }
    // If this host only coordinates requests and stores none of the keys, give it no lane of its
    // own. Draw it in the lane of the client on that host, as textbooks do.
    const isBare =
      settings.dynamo?.coordinator === 'outside' &&
      !keys[service]?.some((key) => simulation.replicaHosts(name, key).includes(id));
    const client =
      isBare && clients[scenario.clients.findIndex((candidate) => candidate.host === id)];
    if (client) client.slots.push(slot);
    return client || own;
  });
  return (end) => (end < 0 ? clients[-1 - end]! : bySlot[end]!);
}

/**
 * Returns the participants in lane order. Unless the query sets the order, replicas are sorted from
 * north to south, with each side of a partition kept together. Clients go above or below all the
 * replicas. Each client takes the end that is nearer to the replica that it contacted.
 */
export function orderLanes(
  trace: DiagramTrace,
  partyOf: ParticipantLookup,
  participants: readonly DiagramParticipant[],
) {
  const { simulation, timeline, requests, query, from, until } = trace;
  const { scenario, replicas } = simulation;
  if (query.lanes) {
    const shown = Object.keys(scenario.services).indexOf(query.service);
    const all = [
      ...scenario.clients.map((_, client) => partyOf(-1 - client)),
      ...replicas.flatMap(({ service, slot }) => (service === shown ? partyOf(slot) : [])),
    ];
    return query.lanes.flatMap((id) => all.find((party) => party.id === id) ?? []);
  }
  const clients = participants.filter(({ kind }) => kind === 'client');
  const servers = participants.filter(({ kind }) => kind !== 'client');
  // If the lanes are whole services, keep them in the order in which they took part. Calls then run
  // from each lane to the next.
  if (servers[0]?.kind === 'service') return [...clients, ...servers];
  const splits = [from, ...timeline.faultChangeTimes.filter((at) => from < at && at <= until)]
    .flatMap((at) => timeline.partitionAt(at) ?? [])
    .toReversed();
  const latitudeOf = ({ site }: DiagramParticipant): number => scenario.sites[site]!.lat;
  const byLatitude = servers.toSorted((a, b) => latitudeOf(b) - latitudeOf(a));
  const ordered = splits.reduce((parties, { sideOf }) => {
    const rankOf = (party: DiagramParticipant) =>
      parties.findIndex(({ site }) => sideOf(site) === sideOf(party.site));
    return parties.toSorted((a, b) => rankOf(a) - rankOf(b));
  }, byLatitude);
  const placeOf = (client: DiagramParticipant): number => {
    const { service, replica } =
      requests.find((request) => partyOf(-1 - request.client) === client) ?? {};
    const host = service && scenario.services[service]!.hosts[replica!];
    const place = ordered.findIndex(({ id }) => id === host);
    // Position the client near the replica that it contacted. A client may have contacted none of
    // the drawn replicas, for example because it coordinates its own requests. In that case, the
    // first client goes above the replicas and the others go below.
    return place >= 0 ? place : clients.indexOf(client) * ordered.length;
  };
  const placed = clients.toSorted((a, b) => placeOf(a) - placeOf(b));
  const above = placed.filter((client) => 2 * placeOf(client) < ordered.length);
  return [...above, ...ordered, ...placed.slice(above.length)];
}

interface Voter {
  readonly role: string;
  readonly votedFor: ReplicaId | null;
  readonly votes: readonly ReplicaId[];
}

const isVoter = (state: object): state is Voter => 'votedFor' in state;

/**
 * Returns a replica's state in the latest election, or undefined if the participant is not a
 * running Raft replica.
 */
export function electionStatusOf(
  { last, query }: DiagramTrace,
  { id, kind, slots: [slot] }: DiagramParticipant,
): ElectionStatus | undefined {
  const state = kind === 'replica' && last.inside(slot!);
  if (!state || !isVoter(state)) return undefined;
  const { hosts } = last.scenario.services[query.service]!;
  const [voters = hosts] = last.deciders(query.service, query.key, [id]);
  const majority = majorityThreshold(voters.length);
  const isLeader = state.role === 'leader';
  return {
    votedFor: state.votedFor === null ? null : hosts[state.votedFor]!,
    // For a leader, report exactly a majority of votes, because it stopped counting when it had
    // that many.
    votes: isLeader ? majority : state.votes.length,
    majority,
    timeoutAt: isLeader ? null : (last.timer(slot!, 'election')?.deadline ?? null),
  };
}
