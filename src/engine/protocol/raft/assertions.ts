/**
 * Checks of the invariants that every step of a Raft replica must preserve (Figures 2 and 3 of the
 * Raft paper). A step is the handling of one input. A restart is not a step, so it may lower the
 * commit index and lose unsynced data.
 *
 * Only run/assertions.ts switches the checks on. The app's bundle therefore contains the call to
 * the checks, but not the checks themselves.
 */
import type { FailAssertion } from '../../model.ts';
import { lastIndex, termAt } from './log.ts';
import type { RaftConfig } from './settings.ts';
import type { RaftState } from './state.ts';

/**
 * A function that is called before a step. It returns another function, which checks the state
 * after the step.
 */
type RaftAssertions = (state: RaftState, config: RaftConfig) => (() => void) | null;

export const raftAssertions: { active: RaftAssertions | null } = { active: null };

const factsOf = ({ epoch, term, votedFor, commitIndex, lastApplied, role, log }: RaftState) => ({
  epoch,
  term,
  votedFor,
  role: role.kind,
  lastApplied,
  commitIndex,
  commitTerm: termAt(log, commitIndex),
  lastIndex: lastIndex(log),
  lastTerm: termAt(log, lastIndex(log)),
});

type Facts = ReturnType<typeof factsOf>;

function brokenBy(before: Facts, after: Facts, { log }: RaftState): string | null {
  if (after.lastApplied > after.commitIndex) return 'only-committed-entries-are-applied';
  if (after.commitIndex > after.lastIndex) return 'commit-index-is-within-the-log';
  if (after.epoch < before.epoch) return 'epoch-never-goes-back';
  // The epoch rises when a replica learns of a forced takeover. The replica then adopts the new
  // leader's term and log, whatever it had before, so the remaining checks do not apply.
  if (after.epoch > before.epoch) return null;
  if (after.term < before.term) return 'term-never-goes-back';
  if (after.commitIndex < before.commitIndex) return 'commit-index-never-goes-back';
  // `keeps` checks that the log is unchanged up to `index`. By Raft's Log Matching property, it is
  // enough to check the term of the entry at `index`.
  const keeps = (index: number, term: number): boolean =>
    index < log.first || termAt(log, index) === term;
  if (!keeps(before.commitIndex, before.commitTerm)) return 'committed-entries-stay';
  if (after.term > before.term) return null;
  if (before.votedFor !== null && after.votedFor !== before.votedFor) return 'one-vote-per-term';
  if (before.role === 'leader' && !keeps(before.lastIndex, before.lastTerm))
    return 'a-leader-only-appends';
  return null;
}

export const createRaftAssertions =
  (fail: FailAssertion): RaftAssertions =>
  (state, { bug }) => {
    if (bug) return null;
    const before = factsOf(state);
    return () => {
      const after = factsOf(state);
      const broken = brokenBy(before, after, state);
      if (broken) fail(broken, { replica: state.self, before, after });
    };
  };
