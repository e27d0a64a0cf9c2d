import type { Safeguard } from '../safeguard.ts';
import type { RaftSettings } from './settings.ts';
import { raftTiming } from './timing.ts';

const upstream = { whose: 'etcd' } as const;
const NO_READ_INDEX = 'read-without-read-index';

/** The Raft safety mechanisms that the user can switch off, to see what each of them prevents. */
export const RAFT_SAFEGUARDS = [
  {
    id: 'preVote',
    isOn: ({ preVote = true }) => preVote,
    on: () => ({ 'raft.preVote': true }),
    off: () => ({ 'raft.preVote': false }),
    upstream,
  },
  {
    id: 'checkQuorum',
    isOn: ({ checkQuorum = true }) => checkQuorum,
    on: () => ({ 'raft.checkQuorum': true }),
    off: () => ({ 'raft.checkQuorum': false }),
    upstream,
  },
  {
    id: 'readIndex',
    isOn: ({ reads, bug }) => {
      if (reads === 'local' || bug === NO_READ_INDEX) return false;
      // Switching ReadIndex off works by injecting a bug, and a service can have only one injected
      // bug. If the service already has a different one, the switch would replace it, so return
      // null (not applicable).
      return reads === 'lease' || bug !== undefined ? null : true;
    },
    on: ({ reads, bug }) => ({
      ...(reads === 'local' && { 'raft.reads': 'read-index' }),
      ...(bug === NO_READ_INDEX && { 'raft.bug': null }),
    }),
    off: () => ({ 'raft.bug': NO_READ_INDEX }),
    bug: NO_READ_INDEX,
    hiddenBy: ['checkQuorum'],
    upstream,
  },
  {
    id: 'randomTimeouts',
    isOn: (own) => raftTiming(own).electionTimeoutMin < raftTiming(own).electionTimeoutMax,
    on: (own) => ({ 'raft.electionTimeoutMax': 2 * raftTiming(own).electionTimeoutMin }),
    // Switch randomization off by lowering the election timeout's maximum to its minimum.
    //
    // Also write out the current `heartbeat` and `electionTimeoutMin`. They may come from etcd's
    // defaults, which stop applying once any of these three settings is changed.
    off: (own) => ({
      ...(own.heartbeat !== undefined && { 'raft.heartbeat': own.heartbeat }),
      ...(own.electionTimeoutMin !== undefined && {
        'raft.electionTimeoutMin': own.electionTimeoutMin,
      }),
      'raft.electionTimeoutMax': raftTiming(own).electionTimeoutMin,
    }),
    upstream,
  },
] as const satisfies readonly Safeguard<RaftSettings>[];
