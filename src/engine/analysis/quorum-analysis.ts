/**
 * Analyses a Dynamo service from its settings alone, without running it. The analysis gives the
 * sizes of the quorums and their overlap. For each of the scenario's preset partitions, it also
 * says which hosts can read and write.
 */
import type { Key } from '../model.ts';
import { dynamoProtocol } from '../protocol/dynamo/dynamo.ts';
import { quorumRequirementFor } from '../protocol/dynamo/levels.ts';
import type { QuorumRequirement } from '../protocol/dynamo/levels.ts';
import { regionLookupFor } from '../protocol/dynamo/placement.ts';
import {
  minQuorumOverlap,
  leastOverlappingQuorums as leastOverlap,
  readWriteAbilityOf,
  preferenceListForConfig,
} from '../protocol/dynamo/quorum-math.ts';
import type { PreferenceList } from '../protocol/dynamo/ring.ts';
import type { DynamoConfig } from '../protocol/dynamo/types.ts';
import { resolveDynamoConfig } from '../protocol/dynamo/resolve-config.ts';
import type { ReadWriteAbility } from '../protocol/record.ts';
import { protocolSetup } from '../scenario/protocol-setup.ts';
import { resolveService } from '../scenario/presets.ts';
import { partitionSidesOf } from '../scenario/sides.ts';
import type { ConsistencyLevelName, Scenario } from '../scenario/types.ts';

/** The number of replicas that a consistency level requires (`need`), and where they must be. */
interface LevelRequirement {
  readonly need: number;
  readonly where: 'anywhere' | 'own-region' | 'every-region';
}

/**
 * Whether a replica belongs to an example write quorum and to an example read quorum. The two
 * quorums are chosen to overlap as little as possible.
 */
export interface QuorumReplica {
  readonly host: string;
  readonly region: string;
  readonly write: boolean;
  readonly read: boolean;
}

/**
 * A group of hosts on one side of a partition. All of them can serve the same operations
 * (`powers`).
 */
export interface HostGroupAbility {
  readonly hosts: readonly string[];
  readonly powers: ReadWriteAbility;
}

/** The operations that the hosts on one side of a partition can serve. */
export interface PartitionSideAbility {
  readonly name: string;
  /** The number of the key's replicas on this side of the partition. */
  readonly replicaCount: number;
  /**
   * The number of other hosts on this side that a sloppy quorum can use in place of unreachable
   * replicas.
   */
  readonly standIns: number;
  readonly parts: readonly HostGroupAbility[];
}

/** The operations that each side can serve when one of the scenario's preset cuts is made. */
export interface PartitionAbility {
  readonly id: string;
  /**
   * The sides of the partition, starting with the side that has the fewest replicas. There is only
   * one side if the cut leaves all hosts connected.
   */
  readonly sides: readonly PartitionSideAbility[];
}

interface ReplicationFactor {
  readonly count: number;
  /**
   * The largest possible replication factor. It is the number of hosts or, if the factor is per
   * region, the number of hosts in the smallest region.
   */
  readonly most: number;
  readonly where: 'anywhere' | 'every-region';
}

export interface QuorumAnalysis {
  readonly replicationFactor: ReplicationFactor;
  readonly replicas: readonly QuorumReplica[];
  readonly write: LevelRequirement;
  readonly read: LevelRequirement;
  /**
   * The minimum number of replicas that a write quorum and a read quorum have in common. A sloppy
   * quorum does not guarantee this overlap.
   */
  readonly shared: number;
  /**
   * The minimum overlap of a write quorum and a read quorum when both requests start in the same
   * region. At levels such as LOCAL_QUORUM it can exceed `shared`, which also covers requests from
   * different regions.
   */
  readonly sharedAtHome: number;
  /** True if a sloppy quorum may count hosts that do not own the key. */
  readonly standIns: boolean;
  readonly cuts: readonly PartitionAbility[];
}

/** Describes a key's read and write quorums: their overlap, and what each preset cut allows. */
export function quorumAnalysisOf(scenario: Scenario, id: string, key: Key): QuorumAnalysis {
  const service = resolveService(id, scenario.services[id]!);
  const config = resolveDynamoConfig(
    protocolSetup(service, scenario, { protocol: dynamoProtocol.name }),
  );
  const preferenceList = preferenceListForConfig(config, key);
  const { write, read, shared, sharedAtHome } = leastOverlappingQuorums(config, preferenceList);
  const placement = { config, preferenceList, hosts: service.hosts };
  return {
    replicationFactor: replicationFactorOf(config),
    replicas: quorumReplicasOf(placement, write, read),
    write: levelRequirementOf(config.write, write),
    read: levelRequirementOf(config.read, read),
    shared,
    sharedAtHome,
    standIns: config.quorum === 'sloppy' && preferenceList.fallbacks.length > 0,
    cuts: scenario.cuts.map((cut) => ({
      id: cut.id,
      sides: partitionSidesOf(scenario, cut.fibres)
        .map((side) => sideAbility(placement, side.name, side.hosts))
        .filter(({ parts }) => parts.length > 0)
        .sort((a, b) => a.replicaCount - b.replicaCount),
    })),
  };
}

interface KeyPlacement {
  readonly config: DynamoConfig;
  readonly preferenceList: PreferenceList;
  readonly hosts: readonly string[];
}

function replicationFactorOf(config: DynamoConfig): ReplicationFactor {
  const { n, perRegion, outside } = config;
  const members = config.members.filter((member) => !outside.includes(member));
  if (perRegion === null) return { count: n, most: members.length, where: 'anywhere' };
  const machines = new Map<string, number>();
  for (const region of members.map(regionLookupFor(config))) {
    machines.set(region, (machines.get(region) ?? 0) + 1);
  }
  return { count: perRegion, most: Math.min(...machines.values()), where: 'every-region' };
}

/** Finds the write quorum and read quorum that overlap least, trying each region for the writer and for the reader. */
function leastOverlappingQuorums(config: DynamoConfig, { owners }: PreferenceList) {
  const region = regionLookupFor(config);
  const regions = [...new Set(config.members.map(region))];
  const asked = (level: ConsistencyLevelName | number): QuorumRequirement[] =>
    regions.map((local) => quorumRequirementFor(level, owners, region, local));
  const writes = asked(config.write);
  const reads = asked(config.read);
  const sharing = (write: QuorumRequirement, read: QuorumRequirement) => ({
    write,
    read,
    shared: minQuorumOverlap(write, read, owners.length),
  });
  const least = writes
    .flatMap((write) => reads.map((read) => sharing(write, read)))
    .reduce((fewest, candidate) => (candidate.shared < fewest.shared ? candidate : fewest));
  const atHome = writes.map((write, local) => sharing(write, reads[local]!).shared);
  return { ...least, sharedAtHome: Math.min(...atHome) };
}

function levelRequirementOf(
  level: ConsistencyLevelName | number,
  required: QuorumRequirement,
): LevelRequirement {
  const need = required.reduce((sum, share) => sum + share.requiredCount, 0);
  if (level === 'EACH_QUORUM') return { need, where: 'every-region' };
  const own = level === 'LOCAL_ONE' || level === 'LOCAL_QUORUM' || level === 'LOCAL_SERIAL';
  return { need, where: own ? 'own-region' : 'anywhere' };
}

function quorumReplicasOf(
  { config, preferenceList, hosts }: KeyPlacement,
  write: QuorumRequirement,
  read: QuorumRequirement,
) {
  const region = regionLookupFor(config);
  // Sort the owners in the order of the hosts, which is the order that users see, instead of their
  // order on the hash ring.
  const owners = [...preferenceList.owners].sort((a, b) => a - b);
  const covers = leastOverlap(write, read, owners, region);
  return owners.map((owner) => ({
    host: hosts[owner]!,
    region: region(owner),
    write: covers.write.includes(owner),
    read: covers.read.includes(owner),
  }));
}

function sideAbility(
  { config, preferenceList, hosts }: KeyPlacement,
  name: string,
  joined: readonly string[],
): PartitionSideAbility {
  const here = config.members.filter((member) => joined.includes(hosts[member]!));
  const parts: { hosts: string[]; powers: ReadWriteAbility }[] = [];
  for (const coordinator of here) {
    const powers = readWriteAbilityOf(config, preferenceList, coordinator, (replica) =>
      here.includes(replica),
    );
    const alike = parts.find(
      (part) => part.powers.read === powers.read && part.powers.write === powers.write,
    );
    if (alike) alike.hosts.push(hosts[coordinator]!);
    else parts.push({ hosts: [hosts[coordinator]!], powers });
  }
  const replicaCount = preferenceList.owners.filter((owner) => here.includes(owner)).length;
  const idle = config.quorum === 'sloppy' ? here.length - replicaCount : 0;
  return {
    name,
    replicaCount,
    standIns: Math.min(idle, preferenceList.owners.length - replicaCount),
    parts,
  };
}
