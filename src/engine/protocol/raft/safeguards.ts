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
      // ReadIndex is switched off by injecting a bug, and a service can have only one injected bug.
      // If the service already has another, return null (not applicable), so that the other bug is
      // not replaced.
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
    // A run can use etcd's defaults for the three timers, but they apply only while none of the
    // three is changed. Changing `electionTimeoutMax` would reset the other two timers, so set
    // those explicitly to their current values.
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
