/**
 * Adds the optional features to Raft: snapshots, membership changes, follower reads, leadership
 * transfer, forced takeover and periodic log shipping. They are separate so that the first bundle
 * that the app loads can leave them out. The core in raft.ts calls the hooks in this file on every
 * step.
 */

import type { ReplicaInput } from '../../model.ts';
import { answerFollowerReads, onReadIndex } from './follower-reads.ts';
import {
  advanceMembershipChange,
  refreshConfiguration,
  confirmHeartbeatsIfSoleVoter,
} from './membership.ts';
import { isLocalRead } from './requests.ts';
import { shipLogToLearners } from './shipping.ts';
import { compactLog, onInstallSnapshot, sendSnapshot } from './snapshots.ts';
import type { RaftExtension, RaftContext, RaftState, RaftTypes } from './state.ts';
import {
  interceptOtherEpochMessage,
  completeTakeover,
  raftBranchInspector,
  recordRejection,
  beginTakeover,
  withEpochOnMessages,
} from './takeover.ts';
import {
  advanceLeadershipTransfer,
  beginLeadershipTransfer,
  holdForSuccessor,
  isDrainingForTransfer,
  keepForwardedRequestsPending,
  onTimeoutNow,
} from './transfer.ts';

function interceptInput(
  state: RaftState,
  input: ReplicaInput<RaftTypes>,
  context: RaftContext,
): boolean {
  const { kind } = input;
  if (kind === 'deliver') {
    const { from, message } = input;
    if (interceptOtherEpochMessage(state, context, from, message)) return true;
    const { kind: sent } = message;
    if (sent === 'request-vote' && message.transfer) keepForwardedRequestsPending(state);
    if (sent !== 'forward' || !isDrainingForTransfer(state)) return false;
    context.out.send(from, { kind: 'not-leader', id: message.request.id });
  } else if (kind === 'timeout') {
    // The `ship` timer needs no handler, so just report it as handled. The leader ships any due
    // entries to its learners after every input, and the timer only provides such an input.
    if (input.timer !== 'election' || !state.opening) return input.timer === 'ship';
    completeTakeover(state, context);
  } else if (kind === 'invoke') {
    if (!isDrainingForTransfer(state) || isLocalRead(context, input.request)) return false;
    holdForSuccessor(state, context, input.request);
  } else if (kind === 'takeover') beginTakeover(state, context, input);
  else if (kind === 'transfer') beginLeadershipTransfer(state, context, input);
  else return false;
  return true;
}

export const raftExtension: RaftExtension = {
  wrapEffects: withEpochOnMessages,
  beforeStep: compactLog,
  interceptInput,
  afterStep: (state, context) => {
    answerFollowerReads(state, context);
    if (state.role.kind !== 'leader') return;
    confirmHeartbeatsIfSoleVoter(state, context);
    advanceLeadershipTransfer(state, context);
    // A leadership transfer is "draining" while it waits for pending requests to finish. Postpone
    // membership changes during that phase, or a leader that is removed from the voters would step
    // down in the middle of the transfer.
    if (!isDrainingForTransfer(state)) advanceMembershipChange(state, context);
    shipLogToLearners(state, context);
  },
  onLogChanged: refreshConfiguration,
  onApplied: recordRejection,
  deliver: (state, context, from, message) => {
    if (message.kind === 'install-snapshot') onInstallSnapshot(state, context, from, message);
    else if (message.kind === 'read-index') onReadIndex(state, message.id, message.index);
    else if (message.kind === 'timeout-now') onTimeoutNow(state, context, message.term);
  },
  sendSnapshot,
  branches: raftBranchInspector,
};
