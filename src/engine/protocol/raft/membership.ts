/**
 * Implements membership changes (§6 of the Raft paper, chapter 4 of the dissertation). A
 * configuration takes effect as soon as it is appended to the log. Every replica always receives
 * all entries, so the non-voters are learners, as in etcd and TiKV.
 */
import type { ReplicaId } from '../../model.ts';
import { entryAt, lastIndex, termAt } from './log.ts';
import type { RaftEntry } from './log.ts';
import type { VoterConfiguration } from './messages.ts';
import {
  advanceCommit,
  appendToLog,
  confirmHeartbeatRounds,
  replicateToFollowers,
} from './replicate.ts';
import { stepDown } from './roles.ts';
import type { RaftContext, LeaderState, RaftState } from './state.ts';

/** A learner is promoted to voter only if it lags by at most this many entries (about one message). */
const MAX_LEARNER_LAG = 64;

type Members = readonly ReplicaId[];
type Configured = Extract<RaftEntry, { kind: 'configuration' }>;

const configurationOf = (
  { members, next, order = 0 }: Configured,
  index: number,
): VoterConfiguration => ({ index, groups: next ? [members, next] : [members], order });

/** Returns the voter configuration that is in effect at log index `index`. */
export function configurationAt({ log, settled }: RaftState, index: number): VoterConfiguration {
  for (let at = index; at > Math.max(settled.index, log.first); at--) {
    const entry = entryAt(log, at);
    if (entry?.kind === 'configuration') return configurationOf(entry, at);
  }
  return settled;
}

/** Recomputes the voter configuration after the log was appended to or truncated at index `from`. */
export function refreshConfiguration(state: RaftState, from: number): void {
  const { log, configuration } = state;
  if (configuration.index >= from) state.configuration = configurationAt(state, lastIndex(log));
  for (let at = Math.max(from, log.first); at <= lastIndex(log); at++) {
    const entry = entryAt(log, at);
    if (entry?.kind === 'configuration') state.configuration = configurationOf(entry, at);
  }
}

export const isSameMemberSet = (a: Members, b: Members): boolean =>
  a.length === b.length && a.every((id) => b.includes(id));

/** Returns true if replica `id` lags the commit index by at most `MAX_LEARNER_LAG` entries. */
export const isCaughtUp = ({ commitIndex }: RaftState, lead: LeaderState, id: ReplicaId): boolean =>
  lead.progress[id]!.match + MAX_LEARNER_LAG >= commitIndex;

/**
 * Returns the voters after the next single-server change towards `wanted`. Additions are made
 * first, then removals, and the leader is removed last.
 */
function nextSingleServerChange(members: Members, wanted: Members, self: ReplicaId): Members {
  const joining = wanted.find((id) => !members.includes(id));
  if (joining !== undefined) return [...members, joining].toSorted((a, b) => a - b);
  const leaving = members.filter((id) => !wanted.includes(id));
  const removed = leaving.find((id) => id !== self) ?? self;
  return members.filter((id) => id !== removed);
}

export function isSoleVoter({ configuration, self }: RaftState): boolean {
  for (const group of configuration.groups) if (group.length > 1 || group[0] !== self) return false;
  return true;
}

/**
 * If the leader is the only voter, confirms its heartbeat rounds at once. The leader is then a
 * majority by itself, and need not wait for replies from the learners (non-voters).
 *
 * This is skipped if the service has just one replica, because it would change how saved runs of
 * such a service replay.
 */
export function confirmHeartbeatsIfSoleVoter(state: RaftState, context: RaftContext): void {
  const { members, role: lead } = state;
  if (lead.kind !== 'leader' || members.length === 1 || !isSoleVoter(state)) return;
  confirmHeartbeatRounds(state, lead, context);
}

function append(
  state: RaftState,
  lead: LeaderState,
  context: RaftContext,
  change: Pick<Configured, 'members' | 'next' | 'order'>,
): void {
  appendToLog(state, lead, context, { term: state.term, kind: 'configuration', ...change });
  refreshConfiguration(state, lastIndex(state.log));
  replicateToFollowers(state, lead, context);
  advanceCommit(state, lead, context);
}

/**
 * On the leader, takes the next step towards the requested set of voters, if a step is allowed now.
 */
export function advanceMembershipChange(state: RaftState, context: RaftContext): void {
  const { configuration, commitIndex, role: lead, self, wanted } = state;
  const { bug, membership } = context.config;
  // Allow only one uncommitted change at a time (dissertation 4.1).
  if (lead.kind !== 'leader' || configuration.index > commitIndex) return;
  const { groups, order } = configuration;
  const members = groups[0]!;
  const next = groups[1];
  if (next) {
    append(state, lead, context, { members: next, order });
    return;
  }
  if (!members.includes(self)) {
    // The leader's own removal is committed, so it steps down (dissertation 4.2.2).
    stepDown(state, lead, context, 'removed');
    return;
  }
  // Do nothing if the requested membership (`wanted`) is older than the current configuration, or
  // already in effect. Keep `wanted` anyway, because this leader's configuration may itself be out
  // of date.
  if (!wanted || wanted.order < order || isSameMemberSet(members, wanted.members)) return;
  // Wait until the leader has committed an entry in its own term before changing voters. Without
  // this rule, the algorithm in dissertation 4.1 is unsafe.
  const ownTerm = termAt(state.log, commitIndex) === state.term;
  if (!ownTerm && bug !== 'membership-before-own-term-commit') return;
  if (!wanted.members.every((id) => members.includes(id) || isCaughtUp(state, lead, id))) return;
  if (bug === 'direct-switch') append(state, lead, context, wanted);
  else if (membership === 'joint') {
    append(state, lead, context, { members, next: wanted.members, order: wanted.order });
  } else {
    const closer = nextSingleServerChange(members, wanted.members, self);
    append(state, lead, context, { members: closer, order: wanted.order });
  }
}
