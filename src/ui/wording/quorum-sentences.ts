/**
 * Builds sentences that say which quorum the faults have made unreachable, and for which replicas.
 */
import { majorityThreshold } from '../../engine/internal.ts';
import type { Messages } from '../text/en.ts';
import { otherShardsOf } from '../../app/run/focus.ts';
import { currentMode, hasConsistencyLevels, isConsensusMode } from '../../app/run/main-service.ts';
import {
  quorumSizesOf,
  displayedServiceSettings,
  countVoters,
} from '../../worker/shared/groups.ts';
import { refusalsOf, hostsAsSubject, withoutHosts, workingHosts } from './caption-facts.ts';
import type { CaptionInput } from './caption-facts.ts';
import { hasSlowOrLossyFault } from '../../worker/shared/situation.ts';

/** Returns the number of voters, and how many of them form a majority. */
export function majorityQuorumOf({ summary: { groups, downHosts } }: CaptionInput) {
  const { voterSets, hosts } = groups.at(-1)!;
  const { total } = countVoters(voterSets, withoutHosts(hosts, downHosts));
  return { kind: 'majority', need: majorityThreshold(total), total } as const;
}

/**
 * Returns the quorum that no replica can reach. Returns null if some replica can reach it, or if
 * the settings do not give the quorum one fixed size.
 */
export function lostQuorum(state: CaptionInput) {
  const mode = currentMode(state);
  const refusals = refusalsOf(state);
  const hasOneSize =
    !displayedServiceSettings(state.scenario).policy && otherShardsOf(state.scenario).length === 0;
  if (refusals.length === 0 || !refusals.every(Boolean) || !hasOneSize) return null;
  if (isConsensusMode(mode)) return majorityQuorumOf(state);
  if (!hasConsistencyLevels(mode)) return null;
  const kind = refusals.includes('writes') ? 'write' : 'read';
  const { need, total, where } = quorumSizesOf(state.scenario, mode)[kind];
  return where === 'anywhere' ? ({ kind, need, total } as const) : null;
}

/**
 * Returns a sentence about the replicas that lack a quorum, or null if every working replica has
 * its quorums.
 */
export function missingQuorumText(words: Messages, state: CaptionInput): string | null {
  const { shortage } = words;
  const { groups, downHosts, refusedByHost, mostPeers = 0 } = state.summary;
  const lost = lostQuorum(state);
  if (lost?.total === 1 && isConsensusMode(currentMode(state))) return shortage.noPrimary;
  if (lost) {
    const mostUp = Math.max(
      ...groups.map(
        ({ voterSets, hosts }) => countVoters(voterSets, withoutHosts(hosts, downHosts)).have,
      ),
    );
    const needs = shortage.needs(lost);
    const have = mostPeers;
    if (mostUp >= lost.need) return `${shortage.hearEachOther({ have })} ${needs}`;
    return groups.length > 1 ? shortage.noSide(lost) : needs;
  }
  const lacking = (what: 'all' | 'writes') =>
    workingHosts(state).filter((host) => refusedByHost?.[host] === what);
  const all = lacking('all');
  const writes = lacking('writes');
  if (all.length + writes.length === 0) return null;
  const subject = hostsAsSubject(words, [...all, ...writes]);
  const hasLeader = [...all, ...writes].includes(state.summary.leader ?? '');
  if (isConsensusMode(currentMode(state)) && !hasLeader) return shortage.noLeader(subject);
  return shortage[writes.length > 0 ? 'noWriteQuorum' : 'noQuorum'](subject);
}

/**
 * Returns a sentence about the followers that can reach the leader but timed out waiting for its
 * heartbeats, or null if there are none.
 */
export function missedHeartbeatsText(words: Messages, state: CaptionInput): string | null {
  const { hostsMissingHeartbeats = [], refusedByHost } = state.summary;
  const hosts = workingHosts(state).filter(
    (host) => hostsMissingHeartbeats.includes(host) && !refusedByHost?.[host],
  );
  return hosts.length > 0 ? words.shortage.missedHeartbeats(hostsAsSubject(words, hosts)) : null;
}

/**
 * Returns a sentence about the replicas that can reach a quorum but are too slow to answer any
 * request, or null if there are none.
 */
export function slownessText(words: Messages, state: CaptionInput): string | null {
  const { faults, unansweredByHost, refusedByHost } = state.summary;
  const late = workingHosts(state).filter(
    (host) => unansweredByHost?.[host] && !refusedByHost?.[host],
  );
  return late.length > 0 && hasSlowOrLossyFault(faults)
    ? (missedHeartbeatsText(words, state) ?? words.shortage.tooSlow(hostsAsSubject(words, late)))
    : null;
}

/**
 * In Dynamo-style replication, N can be less than the number of hosts, so some hosts have no
 * replica. Returns a sentence about what those hosts do, or null if there are none.
 */
export function hostsWithoutReplicaText(words: Messages, state: CaptionInput): string | null {
  const mode = currentMode(state);
  const { replicaHosts } = state.summary;
  if (
    !hasConsistencyLevels(mode) ||
    replicaHosts.length >= displayedServiceSettings(state.scenario).hosts.length
  )
    return null;
  const { standIns, fewReplicas } = words.shortage;
  return quorumSizesOf(state.scenario, mode).standIns
    ? standIns
    : fewReplicas(hostsAsSubject(words, replicaHosts));
}
