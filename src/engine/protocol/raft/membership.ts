/**
 * Who decides changes through the log (§6, dissertation 4): a configuration is in force as soon as it is
 * appended. Every replica of the service gets all entries all the time, so whoever is added has long
 * followed as a learner, as in etcd and TiKV, and whoever is removed goes on as one.
 */
import type { ReplicaId } from '../../model.ts';
import { entryAt, lastIndex, termAt } from './log.ts';
import type { Entry } from './log.ts';
import type { Configuration } from './messages.ts';
import { advanceCommit, appendToLog, confirmRounds, replicate } from './replicate.ts';
import { stepDown } from './roles.ts';
import type { Context, Leadership, RaftState } from './state.ts';

/** Entries that a learner may lack when it gets its vote: about what one message carries. */
const NEARLY = 64;

type Members = readonly ReplicaId[];
type Configured = Extract<Entry, { kind: 'configuration' }>;

const configurationOf = (
  { members, next, order = 0 }: Configured,
  index: number,
): Configuration => ({ index, groups: next ? [members, next] : [members], order });

/** The configuration in force once the log reaches up to `index`. */
export function configurationAt({ log, settled }: RaftState, index: number): Configuration {
  for (let at = index; at > Math.max(settled.index, log.first); at--) {
    const entry = entryAt(log, at);
    if (entry?.kind === 'configuration') return configurationOf(entry, at);
  }
  return settled;
}

/** The log has other entries from `from` on; a configuration may be gone with those that were there. */
export function onStored(state: RaftState, from: number): void {
  const { log, configuration } = state;
  if (configuration.index >= from) state.configuration = configurationAt(state, lastIndex(log));
  for (let at = Math.max(from, log.first); at <= lastIndex(log); at++) {
    const entry = entryAt(log, at);
    if (entry?.kind === 'configuration') state.configuration = configurationOf(entry, at);
  }
}

const same = (a: Members, b: Members): boolean =>
  a.length === b.length && a.every((id) => b.includes(id));

/** One server at a time: first those that come, then those that go, the leader last. */
function oneCloser(members: Members, wanted: Members, self: ReplicaId): Members {
  const comes = wanted.find((id) => !members.includes(id));
  if (comes !== undefined) return [...members, comes].toSorted((a, b) => a - b);
  const leaving = members.filter((id) => !wanted.includes(id));
  const goes = leaving.find((id) => id !== self) ?? self;
  return members.filter((id) => id !== goes);
}

/**
 * Who alone decides proves each round by itself: learners that are silent must not depose it. A service
 * of a single copy has no learners, and steps down as it always has: shared links keep their runs.
 */
export function proveAlone(state: RaftState, context: Context): void {
  const { configuration, members, role: lead, self } = state;
  if (lead.kind !== 'leader' || members.length === 1) return;
  for (const group of configuration.groups) if (group.length > 1 || group[0] !== self) return;
  confirmRounds(state, lead, context);
}

function append(
  state: RaftState,
  lead: Leadership,
  context: Context,
  change: Pick<Configured, 'members' | 'next' | 'order'>,
): void {
  appendToLog(state, lead, context, { term: state.term, kind: 'configuration', ...change });
  onStored(state, lastIndex(state.log));
  replicate(state, lead, context);
  advanceCommit(state, lead, context);
}

/** Brings the leader's configuration a step closer to what an operator wants. */
export function changeMembers(state: RaftState, context: Context): void {
  const { configuration, commitIndex, role: lead, self, wanted } = state;
  const { bug, membership } = context.config;
  // One change at a time (dissertation 4.1).
  if (lead.kind !== 'leader' || configuration.index > commitIndex) return;
  const { groups, order } = configuration;
  const members = groups[0]!;
  const next = groups[1];
  if (next) {
    append(state, lead, context, { members: next, order });
    return;
  }
  if (!members.includes(self)) {
    // What removed it is committed: it is not needed any more (4.2.2).
    stepDown(state, lead, context, 'removed');
    return;
  }
  // Who missed the operator's last word must not undo what others have made of it. The word itself is
  // kept, also once it seems fulfilled: this leader may be deposed and not know it yet.
  if (!wanted || wanted.order < order || same(members, wanted.members)) return;
  // The flaw of the dissertation's 4.1, found later: two leaders might each change a configuration of
  // which the other knows nothing. So a leader first commits an entry of its own term.
  const ownTerm = termAt(state.log, commitIndex) === state.term;
  if (!ownTerm && bug !== 'membership-before-own-term-commit') return;
  const isNear = (id: ReplicaId): boolean =>
    members.includes(id) || lead.progress[id]!.match + NEARLY >= commitIndex;
  if (!wanted.members.every(isNear)) return;
  if (bug === 'direct-switch') append(state, lead, context, wanted);
  else if (membership === 'joint') {
    append(state, lead, context, { members, next: wanted.members, order: wanted.order });
  } else {
    const closer = oneCloser(members, wanted.members, self);
    append(state, lead, context, { members: closer, order: wanted.order });
  }
}
