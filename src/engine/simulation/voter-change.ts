/**
 * Functions for tracking a Raft service's leadership transfer or membership change until it has
 * finished.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import type { ResolvedIntervention } from '../kernel/spec.ts';
import { ReplicaReachability } from '../measure/reachability.ts';
import { newestKnownVoters } from '../measure/voters.ts';
import type { IndexedScenario } from '../measure/world.ts';
import type { VoterGroups } from '../model.ts';
import { isMajority } from '../quorum.ts';

type Groups = VoterGroups['groups'];

export interface VoterChange {
  readonly request: Extract<ResolvedIntervention, { kind: 'members' | 'takeover' | 'transfer' }>;
  readonly previousVoters: Groups;
}

export const replicasOfService = ({ replicas }: Kernel, service: number): readonly ReplicaView[] =>
  replicas.filter((replica) => replica.service === service);

export const votersOf = (replicas: readonly ReplicaView[]): Groups =>
  newestKnownVoters(replicas, '')?.groups ?? [];

export const isActiveLeader = ({ state, paused, protocol }: ReplicaView): boolean =>
  state !== undefined && !paused && protocol.facts(state).role === 'leader';

/**
 * Returns true if the requested replica has become leader, or if a leader has committed the
 * requested voters.
 */
export function isVoterChangeFinished({ request }: VoterChange, kernel: Kernel): boolean {
  return replicasOfService(kernel, request.service)
    .filter(isActiveLeader)
    .some(({ id, protocol, state }) => {
      if (request.kind !== 'members') return id === request.to;
      const { groups, since } = protocol.deciders(state!, '');
      return (
        groups.length === 1 &&
        String(groups[0]) === String(request.members) &&
        since <= protocol.facts(state!).commitIndex
      );
    });
}

const hasQuorum = (side: readonly ReplicaView[], groups: Groups): boolean =>
  groups.every((group) =>
    isMajority(side.filter(({ id }) => group.includes(id)).length, group.length),
  );

/**
 * Returns the new voters that are unreachable, if the change of voters has left the service without
 * a quorum. Returns an empty list if the service still has a quorum. The list is also empty if the
 * previous voters would have had no quorum either, because the change is then not to blame.
 */
export function unreachableVotersAfterChange(
  { request, previousVoters }: VoterChange,
  kernel: Kernel,
  world: IndexedScenario,
): readonly ReplicaView[] {
  const reach = new ReplicaReachability(world);
  for (const [fibre, where] of kernel.cuts.entries()) if (where >= 0) reach.cutChanged(fibre, true);
  for (const fault of ['block', 'hold'] as const)
    for (const pair of kernel.pairs(fault)) reach.pairChanged(fault, pair, true);
  const replicas = replicasOfService(kernel, request.service);
  const sides = replicas
    .filter(({ up, paused }) => up && !paused)
    .map(({ slot }) => reach.reachableFrom(slot, kernel.replicas));
  if (sides.some((side) => hasQuorum(side, votersOf(side)))) return [];
  const healthy = sides.find((side) => hasQuorum(side, previousVoters));
  if (!healthy) return [];
  const voters = votersOf(healthy).flat();
  return replicas.filter((replica) => voters.includes(replica.id) && !healthy.includes(replica));
}
