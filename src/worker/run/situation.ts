/**
 * Computes the `FaultEffects`: the current effects of the active faults, such as which hosts are
 * down, whether an election is running, and whether the sides of a partition disagree.
 */

import type { ClientSettings, Micros, Simulation } from '../../engine/internal.ts';
import type { DisplayedData } from '../shared/focus.ts';
import type { FaultEffects } from '../shared/situation.ts';
import {
  candidateVoteCounts,
  customProtocolVoteCounts,
  findDoubleVote,
  currentElection,
  leaderlessGapOf,
} from './election.ts';
import { reachabilityOf } from './reach.ts';
import type { Reachability } from './reach.ts';

/**
 * The number of recent requests to examine. Even under heavy traffic, this many include a request
 * to every replica.
 */
const LATEST_REQUESTS = 200;

function cutOffClientsIn(
  { scenario, operations }: Simulation,
  { service, settings }: DisplayedData,
  { sideOfSite, sideOf }: Reachability,
  since: Micros,
): Pick<FaultEffects, 'strandedSites' | 'hostsCutFromClients'> {
  if (new Set(sideOfSite).size < 2) return {};
  const hosted = new Set(settings.hosts.map(sideOf));
  const anyHosted = new Set(scenario.hosts.map(({ id }) => sideOf(id)));
  // A client is stranded if its side of the partition has no host that it can use. A client of the
  // displayed service needs one of that service's hosts. For other clients, any host counts.
  const strandedSites = scenario.sites.flatMap(({ id }, index) => {
    const isStranded = (client: ClientSettings): boolean =>
      client.site === id &&
      !(client.service === service ? hosted : anyHosted).has(sideOfSite[index]!);
    return scenario.clients.some(isStranded) ? id : [];
  });
  const asked = new Set<string>();
  for (let back = 1; back <= Math.min(operations.length, LATEST_REQUESTS); back++) {
    const request = operations.at(operations.length - back)!;
    if (request.invokedAt < since) break;
    const host = settings.hosts[request.replica]!;
    const side = sideOfSite[request.place]!;
    if (request.service === service && hosted.has(side) && side !== sideOf(host)) asked.add(host);
  }
  return { strandedSites, hostsCutFromClients: settings.hosts.filter((host) => asked.has(host)) };
}

export function faultEffectsOf(
  simulation: Simulation,
  focus: DisplayedData,
  faultsChangedAt: Micros,
): FaultEffects {
  const reach = reachabilityOf(simulation);
  const election = currentElection(simulation);
  const gap = leaderlessGapOf(simulation);
  const declared = customProtocolVoteCounts(simulation);
  return {
    downHosts: reach.down,
    ...cutOffClientsIn(simulation, focus, reach, faultsChangedAt),
    ...(declared && { isDeclaredRaft: true, ballots: declared }),
    ...(election && { election, ballots: candidateVoteCounts(simulation, election) }),
    // `gap` is the latest period without a leader. Send its details only once it has ended, since a
    // duration that grew with every frame would keep the page re-rendering.
    ...(gap && { leaderless: gap.endedAt ? gap : {} }),
    ...findDoubleVote(simulation),
  };
}
