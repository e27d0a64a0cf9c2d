import { answerOwnReads, onReadIndex } from './follower-reads.ts';
import { changeMembers, onStored, confirmAsSoleVoter } from './membership.ts';
import { compact, onInstallSnapshot, sendSnapshot } from './snapshots.ts';
import type { Extension } from './state.ts';

export const raftExtension: Extension = {
  begin: compact,
  end: (state, context) => {
    answerOwnReads(state, context);
    confirmAsSoleVoter(state, context);
    changeMembers(state, context);
  },
  stored: onStored,
  deliver: (state, context, from, message) => {
    if (message.kind === 'install-snapshot') onInstallSnapshot(state, context, from, message);
    else if (message.kind === 'read-index') onReadIndex(state, message.id, message.index);
  },
  sendSnapshot,
};
