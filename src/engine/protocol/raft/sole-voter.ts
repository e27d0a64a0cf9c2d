/**
 * Wraps Raft for the case in which the leader is the only voter. The leader then marks entries as
 * committed in the same message that replicates them. This models a primary database with
 * asynchronous followers. Without the wrapper, a follower would store an entry but apply it only
 * after the next message.
 */
import type { Protocol } from '../../model.ts';
import { createDelegatingEffects } from '../delegate-out.ts';
import { termAt } from './log.ts';
import { isSoleVoter } from './membership.ts';
import type { RaftMessage } from './messages.ts';
import type { RaftState, RaftTypes } from './state.ts';

function withOwnCommit(state: RaftState, message: RaftMessage): RaftMessage {
  const { role, self, log, term } = state;
  if (message.kind !== 'append-entries' || role.kind !== 'leader' || !isSoleVoter(state))
    return message;
  // The leader alone is a majority, so any entry of its own term that it has synced to disk is
  // committed (§5.4.2).
  const { match } = role.progress[self]!;
  const isCommitted = match > message.leaderCommit && termAt(log, match) === term;
  return isCommitted ? { ...message, leaderCommit: match } : message;
}

/**
 * Wraps `raft` so that a leader that is the only voter marks entries as committed in the message
 * that replicates them.
 */
export const createEagerCommitRaft = (raft: Protocol<RaftTypes>): Protocol<RaftTypes> => ({
  ...raft,
  step: (state, input, config, out) =>
    raft.step(state, input, config, {
      ...createDelegatingEffects(out),
      send: (to, message) => out.send(to, withOwnCommit(state, message)),
    }),
});
