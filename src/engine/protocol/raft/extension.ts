/**
 * Connects the Raft features that the page's first bundle leaves out: snapshots, membership
 * changes, follower reads, leadership transfer, forced takeover and periodic log shipping. The core
 * in raft.ts calls these hooks on every step.
 */

import type { Input } from '../../model.ts';
import { answerOwnReads, onReadIndex } from './follower-reads.ts';
import { changeMembers, onStored, confirmAsSoleVoter } from './membership.ts';
import { readsLocally } from './requests.ts';
import { ship } from './shipping.ts';
import { compact, onInstallSnapshot, sendSnapshot } from './snapshots.ts';
import type { RaftExtension, RaftContext, RaftState, RaftTypes } from './state.ts';
import {
  crossesEpochs,
  open,
  raftBranches,
  recordRejection,
  takeOver,
  withEpoch,
} from './takeover.ts';
import {
  advanceTransfer,
  beginTransfer,
  holdForSuccessor,
  isDraining,
  keepForwarded,
  onTimeoutNow,
} from './transfer.ts';

function interceptInput(state: RaftState, input: Input<RaftTypes>, context: RaftContext): boolean {
  const { kind } = input;
  if (kind === 'deliver') {
    const { from, message } = input;
    if (crossesEpochs(state, context, from, message)) return true;
    const { kind: sent } = message;
    if (sent === 'request-vote' && message.transfer) keepForwarded(state);
    if (sent !== 'forward' || !isDraining(state)) return false;
    context.out.send(from, { kind: 'not-leader', id: message.request.id });
  } else if (kind === 'timeout') {
    // The `ship` timer needs no action here, because entries that are due are sent to learners after every input.
    if (input.timer !== 'election' || !state.opening) return input.timer === 'ship';
    open(state, context);
  } else if (kind === 'invoke') {
    if (!isDraining(state) || readsLocally(context, input.request)) return false;
    holdForSuccessor(state, context, input.request);
  } else if (kind === 'takeover') takeOver(state, context, input);
  else if (kind === 'transfer') beginTransfer(state, context, input);
  else return false;
  return true;
}

export const raftExtension: RaftExtension = {
  wrapEffects: withEpoch,
  beforeStep: compact,
  interceptInput,
  afterStep: (state, context) => {
    answerOwnReads(state, context);
    if (state.role.kind !== 'leader') return;
    confirmAsSoleVoter(state, context);
    advanceTransfer(state, context);
    // Postpone membership changes while a leadership transfer waits for pending requests. Otherwise
    // a leader that is removed from the voters would step down in the middle of the transfer.
    if (!isDraining(state)) changeMembers(state, context);
    ship(state, context);
  },
  onLogChanged: onStored,
  onApplied: recordRejection,
  deliver: (state, context, from, message) => {
    if (message.kind === 'install-snapshot') onInstallSnapshot(state, context, from, message);
    else if (message.kind === 'read-index') onReadIndex(state, message.id, message.index);
    else if (message.kind === 'timeout-now') onTimeoutNow(state, context, message.term);
  },
  sendSnapshot,
  branches: raftBranches,
};
