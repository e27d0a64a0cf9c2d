/**
 * Works out the sides of a partition (also called groups), and what each side can do. Besides the
 * worker, the page uses this file to predict the effect of a cut without a simulation.
 */

import {
  modePreset,
  protocolSettingsOf,
  serviceQuorumSizesOf,
  partitionSidesOf,
  isMajority,
} from '../../engine/internal.ts';
import type {
  Mode,
  ReadWriteAbility,
  Scenario,
  ServiceSettings,
  HostSide,
  Simulation,
} from '../../engine/internal.ts';
import { otherShardsOf, displayedDataOf } from './focus.ts';
import type { DisplayedData } from './focus.ts';
import type { PartitionSide } from './summary-types.ts';

/** Returns the settings of the service on display. */
export const displayedServiceSettings = (scenario: Scenario): ServiceSettings =>
  displayedDataOf(scenario).settings;

/** Returns the names of the injected bugs in effect. Bugs of protocols that are not in use are ignored. */
export const enabledBugs = ({ services }: Scenario): readonly string[] =>
  Object.values(services).flatMap(
    (service) => protocolSettingsOf(service, modePreset(service.mode).protocol).bug ?? [],
  );

/**
 * Returns true if quorum rules alone predict which replicas can answer. That is not the case with
 * an injected bug or a user's own protocol.
 */
export const followsQuorumRules = (scenario: Scenario, mode: Mode): boolean =>
  enabledBugs(scenario).length === 0 && !modePreset(mode).isUserCode;

/** Returns the quorum sizes of the service on display under `mode`. */
export const quorumSizesOf = (scenario: Scenario, mode: Mode) =>
  serviceQuorumSizesOf(scenario, displayedDataOf(scenario).service, mode);

/**
 * Returns how many of `hosts` are Raft voters (`have`), and the `total` number of voters.
 * `deciders` holds one voter set, or two during joint consensus. With two, the result is for the
 * set where `hosts` does worse against the majority.
 */
export function countVoters(
  deciders: PartitionSide['voterSets'],
  hosts: readonly string[],
): { readonly have: number; readonly total: number } {
  return deciders
    .map((group) => ({
      have: group.filter((id) => hosts.includes(id)).length,
      total: group.length,
    }))
    .reduce((least, votes) =>
      votes.total - 2 * votes.have > least.total - 2 * least.have ? votes : least,
    );
}

export function hasVoterMajority(
  deciders: PartitionSide['voterSets'],
  hosts: readonly string[],
): boolean {
  const { have, total } = countVoters(deciders, hosts);
  return isMajority(have, total);
}

/** Summarizes what one side of a partition can do. `isAlone` is true if no other side can accept payments. */
function abilityOfSide(
  abilities: readonly ReadWriteAbility[],
  isAlone: boolean,
): PartitionSide['ability'] {
  const reads = abilities.map(({ read }) => read);
  const pays = abilities.map(canPay);
  if (!pays.includes(false)) return isAlone ? 'can-decide' : 'answers-alone';
  if (pays.includes(true)) return 'none';
  if (!reads.includes(true)) return 'cannot-decide';
  return reads.includes(false) ? 'none' : 'only-checks';
}

/** True if a payment can succeed. It reads before it writes, so it needs both a read and a write quorum. */
const canPay = ({ read, write }: ReadWriteAbility): boolean => read && write;

interface PartitionFacts {
  /** The hosts that hold a replica of the key. */
  readonly replicaHosts: readonly string[];
  readonly voterSetsFor: (hosts: readonly string[]) => PartitionSide['voterSets'];
  /**
   * Returns whether each host can serve reads and writes. Returns null if having a majority alone
   * decides that, as in Raft.
   */
  readonly abilitiesFor: (hosts: readonly string[]) => readonly ReadWriteAbility[] | null;
}

/**
 * If Raft serves reads locally, returns whether each running replica on `hosts` can read and write.
 * Otherwise returns null.
 */
function withLocalReads(
  simulation: Simulation,
  { service, key, settings }: DisplayedData,
  hosts: readonly string[],
): readonly ReadWriteAbility[] | null {
  if (settings.raft?.reads !== 'local') return null;
  const write = hasVoterMajority(simulation.deciders(service, key, hosts), hosts);
  const index = Object.keys(simulation.scenario.services).indexOf(service);
  const statuses = simulation.readStatuses(service, key);
  return simulation.replicas
    .filter(
      (replica) =>
        replica.service === index && replica.up && hosts.includes(settings.hosts[replica.id]!),
    )
    .map(({ slot }) => ({ read: write || statuses[slot] !== null, write }));
}

/**
 * Returns whether the replicas on `hosts` can serve reads and writes. A replica whose data is older
 * than the staleness bound can serve neither.
 */
function withinStalenessBound(
  simulation: Simulation,
  focus: DisplayedData,
  hosts: readonly string[],
): readonly ReadWriteAbility[] | null {
  const { service, key, settings } = focus;
  const abilities = simulation.abilities(service, key, hosts);
  if (!abilities) return withLocalReads(simulation, focus, hosts);
  if (settings.dynamo?.maxAge === undefined) return abilities;
  const { scenario, replicas } = simulation;
  const index = Object.keys(scenario.services).indexOf(service);
  const statuses = simulation.readStatuses(service, key);
  const live = replicas.filter(
    (replica) =>
      replica.service === index &&
      replica.state &&
      hosts.includes(scenario.hosts[replica.host]!.id),
  );
  const refusing = live
    .filter(({ slot }) => statuses[slot] === null)
    .map(() => ({ read: false, write: false }));
  return refusing.length > 0 && refusing.length === live.length
    ? refusing
    : [...abilities, ...refusing];
}

/** Returns the partition sides under `cut`, and whether each can read and write the displayed key. */
export function currentPartitionSides(
  simulation: Simulation,
  cut: readonly string[],
  scenario: Scenario = simulation.scenario,
  { ignoresStaleness = false } = {},
): PartitionSide[] {
  const focus = displayedDataOf(scenario);
  const { service, key } = focus;
  return partitionSidesFor(scenario, cut, simulation.mode(service), {
    replicaHosts: simulation.replicaHosts(service, key),
    voterSetsFor: (hosts) => simulation.deciders(service, key, hosts),
    abilitiesFor: (hosts) =>
      ignoresStaleness
        ? simulation.abilities(service, key, hosts)
        : withinStalenessBound(simulation, focus, hosts),
  });
}

const INNER_COLOURS = [3, 4, 5] as const;

/**
 * Assigns a colour to each side. The returned map lists the largest side first.
 *
 * A side's preferred colour depends only on its own hosts, so that the side keeps its colour in
 * every view and in later partitions. The side with the northernmost host prefers blue (2), and the
 * side with the southernmost host prefers purple (1). Any other side prefers the colour of one of
 * its sites.
 *
 * If two sides prefer the same colour, the smaller side takes an unused colour. Colours repeat only
 * if there are more than five sides.
 */
export function assignSideColours<S extends HostSide>(
  scenario: Scenario,
  sides: readonly S[],
): ReadonlyMap<S, PartitionSide['sideColour']> {
  const service = displayedServiceSettings(scenario);
  const replicasIn = ({ hosts }: HostSide): number =>
    hosts.filter((host) => service.hosts.includes(host)).length;
  const latitudeOf = (site: string): number => scenario.sites.find(({ id }) => id === site)!.lat;
  const northwards = scenario.hosts.toSorted((x, y) => latitudeOf(x.site) - latitudeOf(y.site));
  const south = northwards.at(0);
  const north = northwards.at(-1);
  const innerSites = [...new Set(scenario.hosts.map(({ site }) => site))]
    .filter((site) => site !== south?.site && site !== north?.site)
    .toReversed();
  const preferredBy = ({ hosts }: HostSide): PartitionSide['sideColour'] => {
    if (north && hosts.includes(north.id)) return 2;
    if (south && hosts.includes(south.id)) return 1;
    const sites = scenario.hosts.filter(({ id }) => hosts.includes(id)).map(({ site }) => site);
    const rank = innerSites.findIndex((site) => sites.includes(site));
    return INNER_COLOURS[rank % INNER_COLOURS.length] ?? 3;
  };
  const bySize = sides.toReversed().sort((x, y) => replicasIn(y) - replicasIn(x));
  const preferred = bySize.map(preferredBy);
  const free = ([...INNER_COLOURS, 1] as const).filter((colour) => !preferred.includes(colour));
  return new Map(
    bySize.map((side, index) => {
      const colour = preferred[index]!;
      return [side, preferred.indexOf(colour) === index ? colour : (free.shift() ?? colour)];
    }),
  );
}

/**
 * Returns the partition sides that cutting the fibres in `cut` would create, smallest first. Uses
 * the replicas' current state (`known`) if given, or else the scenario's settings.
 */
export function partitionSidesFor(
  scenario: Scenario,
  cut: readonly string[],
  mode: Mode,
  known?: PartitionFacts,
): PartitionSide[] {
  const service = displayedServiceSettings(scenario);
  const sides = partitionSidesOf(scenario, cut);
  // `votes` is true if the sides have voter sets: either the mode has a replicated log, or `known`
  // supplies the voters from the replicas' state.
  const votes = known !== undefined || modePreset(mode).agreesBy === 'log';
  const { replicaHosts, voterSetsFor, abilitiesFor } = known ?? {
    replicaHosts: service.hosts,
    voterSetsFor: () => [(votes && service.raft?.members) || service.hosts],
    abilitiesFor: () => null,
  };
  // Do not state what each side can serve if there is no partition, or if the prediction could be
  // wrong.
  const silent =
    sides.length === 1 || !followsQuorumRules(scenario, mode) || otherShardsOf(scenario).length > 0;
  const colours = assignSideColours(scenario, sides);
  const abilities = new Map(sides.map((side) => [side, silent ? null : abilitiesFor(side.hosts)]));
  const paying = sides.filter((side) => abilities.get(side)?.some(canPay));
  const stated = (
    side: HostSide,
    deciders: PartitionSide['voterSets'],
  ): PartitionSide['ability'] => {
    const sideAbilities = abilities.get(side);
    if (sideAbilities)
      return sideAbilities.length > 0 ? abilityOfSide(sideAbilities, paying.length === 1) : 'none';
    if (silent || !votes) return 'none';
    return hasVoterMajority(deciders, side.hosts) ? 'can-decide' : 'cannot-decide';
  };
  return [...colours].toReversed().map(([side, sideColour]) => {
    const voterSets = voterSetsFor(side.hosts);
    return {
      name: side.name,
      hosts: side.hosts,
      sideColour,
      replicaCount: side.hosts.filter((host) => replicaHosts.includes(host)).length,
      totalReplicas: replicaHosts.length,
      voterSets,
      ability: stated(side, voterSets),
    };
  });
}
