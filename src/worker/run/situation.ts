/**
 * Computes the `FaultEffects`: the current effects of the active faults, such as which hosts cannot
 * answer, whether an election is running, and whether the sides of a partition disagree. The
 * captions and the map's labels are all built from this one result.
 */

import { amountOf, expectedBalanceRange, isSerialLevel } from '../../engine/internal.ts';
import type { ClientSettings, Micros, Simulation, OutcomeScope } from '../../engine/internal.ts';
import type { DisplayedData } from '../shared/focus.ts';
import type { FaultEffects } from '../shared/situation.ts';
import type { PartitionSide } from '../shared/summary-types.ts';
import {
  candidateVoteCounts,
  customProtocolVoteCounts,
  findDoubleVote,
  currentElection,
  leaderlessGapOf,
} from './election.ts';
import { countVoters } from '../shared/groups.ts';
import { reachabilityOf } from './reach.ts';
import type { Reachability } from './reach.ts';
import { predictRefusals } from './refusing.ts';
import { findHostsMissingHeartbeats, findUnresponsiveHosts } from './unanswered.ts';

/** Returns the values that the running replicas hold, for each side of the partition. */
function valuesBySide(
  simulation: Simulation,
  { key }: DisplayedData,
  groups: readonly PartitionSide[],
): number[][] {
  const { replicas, scenario } = simulation;
  return groups.map(({ hosts }) =>
    replicas
      .filter(({ up, host }) => up && hosts.includes(scenario.hosts[host]!.id))
      .flatMap(({ slot }) => simulation.held(slot, key)?.data ?? []),
  );
}

/**
 * Counts the distinct values among the sides of a partition. `sides` lists the values at each
 * side's replicas. A side can hold several values while a write is replicating, so two sides count
 * as one if they share any value.
 */
function distinctCountOf(sides: readonly number[][]): number {
  return sides.filter(
    (own, index) =>
      own.length > 0 &&
      !sides
        .slice(0, index)
        .flat()
        .some((value) => own.includes(value)),
  ).length;
}

const RECENT: Micros = 4_000_000;

/**
 * Returns true if Paxos is suffering from contention. That means proposers have recently competed,
 * and among the recent requests, timeouts outnumber answers.
 */
function isContended(
  { moments, now, operations }: Simulation,
  { settings }: DisplayedData,
): boolean {
  if (moments.contendedAt === null || now - moments.contendedAt > RECENT) return false;
  let timedOut = 0;
  let answered = 0;
  for (let index = operations.length - 1; index >= 0; index--) {
    const { op, outcome, invokedAt } = operations.at(index)!;
    if (now - invokedAt > RECENT) break;
    if (op.f === 'read' && !isSerialLevel(settings.read)) continue;
    if (outcome === 'unknown') timedOut++;
    else if (outcome === 'ok' || outcome === 'declined') answered++;
  }
  return timedOut > answered;
}

/**
 * Returns the user's latest payments if together they exceed the highest balance that any of them
 * read.
 */
function overspentIn(
  { manualOperations, scenario }: Simulation,
  { key }: DisplayedData,
): FaultEffects['overspent'] {
  // Report nothing if background clients can raise the balance, because a deposit between the
  // payments would make their total legitimate.
  if (
    scenario.clients.some(({ workload }) => workload?.blind === true || workload?.change === 'add')
  )
    return undefined;
  const amounts: number[] = [];
  let sold = 0;
  let available = 0;
  for (const { op, outcome, seen, invokedAt } of manualOperations.toReversed()) {
    if (op.key !== key || op.f === 'read') continue;
    if (op.f !== 'update' || op.change.kind !== 'pay') break;
    if (outcome !== 'ok') continue;
    amounts.unshift(amountOf(op.change));
    sold += amounts[0]!;
    available = Math.max(available, seen?.data ?? Infinity);
    if (sold > available) return { amounts, available, since: invokedAt };
  }
  return undefined;
}

/**
 * Works out which hosts cannot answer, from the quorums that they can still reach and from the
 * outcomes of the latest requests.
 */
function quorumsIn(
  simulation: Simulation,
  focus: DisplayedData,
  reach: Reachability,
  since: Micros,
) {
  const { service, key, settings } = focus;
  const predicted = predictRefusals(simulation, focus, reach);
  const measured = findUnresponsiveHosts(simulation, focus, since).unansweredByHost;
  const votersReached = (host: string): number => {
    const peers = reach.peersOf(host, settings.hosts);
    return countVoters(simulation.deciders(service, key, peers), peers).have;
  };
  return {
    ...predicted,
    ...findHostsMissingHeartbeats(simulation, focus, since),
    ...(measured && { unansweredByHost: { ...predicted.unansweredByHost, ...measured } }),
    ...(predicted.refusedByHost && { mostPeers: Math.max(...settings.hosts.map(votersReached)) }),
  };
}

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
  groups: readonly PartitionSide[],
  part: OutcomeScope['keySubset'],
  faultsChangedAt: Micros,
): FaultEffects {
  const reach = reachabilityOf(simulation);
  const election = currentElection(simulation);
  const overspent = overspentIn(simulation, focus);
  const gap = leaderlessGapOf(simulation);
  const declared = customProtocolVoteCounts(simulation);
  const sides = groups.length > 1 ? valuesBySide(simulation, focus, groups) : null;
  const distinctValueCount = sides && distinctCountOf(sides);
  const hasLoss = simulation.requests.lostWrites.some(({ key }) => key === focus.key);
  const balance =
    (sides || hasLoss) && focus.valueKind === 'rupees'
      ? expectedBalanceRange(simulation, focus, part)
      : null;
  const held = sides?.flat() ?? [];
  // The balance is wrong if a write was lost, the replicas disagree, or all their values are
  // outside the expected range. The last test catches two sides that each paid the same amount:
  // they agree, but both are wrong.
  const isWrong =
    balance &&
    (hasLoss ||
      distinctValueCount! > 1 ||
      (held.length > 0 && held.every((value) => value < balance.least || value > balance.most)));
  return {
    downHosts: reach.down,
    ...quorumsIn(simulation, focus, reach, faultsChangedAt),
    ...cutOffClientsIn(simulation, focus, reach, faultsChangedAt),
    ...(isWrong && { expectedBalance: balance }),
    ...(declared && { isDeclaredRaft: true, ballots: declared }),
    ...(election && { election, ballots: candidateVoteCounts(simulation, election) }),
    // `gap` is the latest period without a leader. Send its details only once it has ended, since a
    // duration that grew with every frame would keep the page re-rendering.
    ...(gap && { leaderless: gap.endedAt ? gap : {} }),
    ...findDoubleVote(simulation),
    ...(distinctValueCount !== null && { distinctValueCount }),
    ...(isContended(simulation, focus) && { isContended: true }),
    ...(overspent && { overspent }),
  };
}
