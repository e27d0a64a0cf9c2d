import { walletKind } from '../../../../engine/datatypes/wallet/record.ts';
import type { ClientId, Key, OperationId } from '../../../../engine/model.ts';
import type { RaftEntry } from '../../../../engine/protocol/raft/log.ts';
import { DEFAULT_CLOCK_DRIFT_PPM } from '../../../../engine/protocol/raft/settings.ts';
import type { RaftState } from '../../../../engine/protocol/raft/state.ts';
import { isAvailableAfterRecovery, propertyBuildersFor } from '../property.ts';
import type { SwarmConditions, SwarmObservation, SwarmProperty } from '../property.ts';
import type { RaftInvariantName } from './invariants.ts';

const always = (): boolean => true;

/** Builds a check for one of the safety properties in Figure 3 of the Raft paper (2014). */
const invariant = (name: string, called: RaftInvariantName): SwarmProperty => ({
  name,
  protocol: 'raft',
  kind: 'safety',
  given: always,
  afterSwitch: true,
  holds: ({ invariants }) => !invariants.broken.some((broken) => broken.invariant === called),
});

/**
 * Returns the balances that result from applying each command of the log exactly once, skipping
 * retries and abandoned requests. This is the reference model for the replicas' balances.
 */
export function expectedBalances(
  entries: readonly RaftEntry[],
  initial: Readonly<Record<Key, number>>,
) {
  const held = new Map(Object.entries(initial));
  const newest = new Map<ClientId, OperationId>();
  for (const entry of entries) {
    if (entry?.kind !== 'command') continue;
    const { id, client, op } = entry.request;
    if (id <= (newest.get(client) ?? -1)) continue;
    newest.set(client, id);
    const seen = { data: held.get(op.key) ?? null };
    const data =
      op.f === 'update' ? (walletKind.change(seen, op.change, { replica: 0 })?.data ?? null) : null;
    if (data !== null) held.set(op.key, data);
  }
  return held;
}

function appliedOnce(
  { simulation, invariants }: SwarmObservation,
  { service }: SwarmConditions,
): boolean {
  return simulation.replicas.every(({ slot, state }) => {
    if (!state) return true;
    const { lastApplied } = state as RaftState;
    const expected = expectedBalances(
      invariants.applied.slice(0, lastApplied + 1),
      service.initial,
    );
    return [...expected].every(([key, data]) => simulation.held(slot, key)?.data === data);
  });
}

/**
 * Returns the voters that the scenario's last membership change asks for. Returns null if that
 * change may have failed. It may fail if a host was down or paused at the time, or if a crash or a
 * leadership transfer came after it.
 */
function lastRequestedVoters({ scenario }: SwarmConditions): readonly string[] | null {
  const unavailable = new Set<string>();
  let voters: readonly string[] | null = null;
  for (const intervention of scenario.timeline) {
    if (intervention.kind === 'members')
      voters = unavailable.size === 0 ? intervention.hosts : null;
    else if (intervention.kind === 'transfer') voters = null;
    else if (intervention.kind === 'pause') unavailable.add(`paused ${intervention.host}`);
    else if (intervention.kind === 'resume') unavailable.delete(`paused ${intervention.host}`);
    else if (intervention.kind === 'restart') unavailable.delete(`down ${intervention.host}`);
    else if (intervention.kind === 'crash') {
      unavailable.add(`down ${intervention.host}`);
      voters = null;
    }
  }
  return voters;
}

/**
 * Returns true if no membership change is in progress and the last requested change took effect.
 */
function membershipChangeCompleted(
  { simulation }: SwarmObservation,
  conditions: SwarmConditions,
): boolean {
  const [leader] = simulation.replicas
    .map(({ state }) => state as RaftState | null)
    .filter((state) => state?.role.kind === 'leader')
    .toSorted((a, b) => b!.term - a!.term);
  if (!leader) return false;
  const { groups, index } = leader.configuration;
  if (groups.length > 1 || index > leader.commitIndex) return false;
  const decide = groups[0]!.map((id) => conditions.service.hosts[id]!);
  const named = lastRequestedVoters(conditions) ?? decide;
  return named.length === decide.length && named.every((host) => decide.includes(host));
}

/**
 * Returns true if the disks are fast enough to meet the shortest client deadline. A reply needs
 * three disk syncs, and each may wait behind one other sync, so six syncs must fit.
 */
const disksKeepUp = ({ scenario }: SwarmConditions): boolean => {
  const deadline = Math.min(...scenario.clients.map((client) => client.deadline));
  return scenario.hosts.every(({ disk }) => disk?.kind !== 'uniform' || 6 * disk.max < deadline);
};
/**
 * Returns true unless lease reads are unsafe, which they are if they are enabled and some host's
 * clock drifts by more than `driftBound`.
 */
const leasesHold = ({ scenario, service }: SwarmConditions): boolean => {
  const { reads, driftBound = DEFAULT_CLOCK_DRIFT_PPM } = service.settings.raft ?? {};
  const within = scenario.hosts.every(({ clockDrift = 0 }) => Math.abs(clockDrift) <= driftBound);
  return reads !== 'lease' || within;
};
const { safety, liveness } = propertyBuildersFor('raft');

export const RAFT_PROPERTIES: readonly SwarmProperty[] = [
  invariant('election-safety', 'Election Safety'),
  invariant('leader-append-only', 'Leader Append-Only'),
  invariant('log-matching', 'Log Matching'),
  invariant('leader-completeness', 'Leader Completeness'),
  invariant('state-machine-safety', 'State Machine Safety'),
  safety('linearizable', {
    given: leasesHold,
    afterSwitch: true,
    // Checks linearizability only for the operations since the last protocol switch.
    holds: ({ simulation }) => simulation.measures().underRule === 'ok',
  }),
  safety('exactly-once', { given: always, holds: appliedOnce }),
  liveness('elects-and-commits', {
    given: disksKeepUp,
    afterSwitch: true,
    holds: isAvailableAfterRecovery,
  }),
  liveness('members-change', {
    given: (conditions) => conditions.faults.has('members') && disksKeepUp(conditions),
    holds: membershipChangeCompleted,
  }),
];
