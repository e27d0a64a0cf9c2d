/**
 * Wraps Raft so that a sole voter's entries are committed in the message that carries them, as a primary's are for its
 * asynchronous followers. Otherwise a follower stores an entry, and applies it only after the next message.
 */
import type { Protocol } from '../../model.ts';
import { delegateOut } from '../delegate-out.ts';
import { termAt } from './log.ts';
import { isSoleVoter } from './membership.ts';
import type { RaftMessage } from './messages.ts';
import type { RaftState, RaftTypes } from './state.ts';

function withOwnCommit(state: RaftState, message: RaftMessage): RaftMessage {
  const { role, self, log, term } = state;
  if (message.kind !== 'append-entries' || role.kind !== 'leader' || !isSoleVoter(state))
    return message;
  // The leader is its own majority, so what it has synced in its term is committed (§5.4.2).
  const { match } = role.progress[self]!;
  const isCommitted = match > message.leaderCommit && termAt(log, match) === term;
  return isCommitted ? { ...message, leaderCommit: match } : message;
}

export const createEagerCommitRaft = (raft: Protocol<RaftTypes>): Protocol<RaftTypes> => ({
  ...raft,
  step: (state, input, config, out) =>
    raft.step(state, input, config, {
      ...delegateOut(out),
      send: (to, message) => out.send(to, withOwnCommit(state, message)),
    }),
});
