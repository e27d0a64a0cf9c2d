/** A Raft replica's state as plain data for the UI, with the names of the Raft paper's Figure 2. */
import type { OperationId, ReplicaId, Reply } from '../../model.ts';
import type { ReplicaInspection } from '../record.ts';
import { entryAt, lastIndex } from './log.ts';
import { countReachableVoters } from './requests.ts';
import type { RaftState } from './state.ts';

const ENTRIES_SHOWN = 48;

export interface InspectedEntry {
  readonly index: number;
  readonly term: number;
  readonly kind: 'configuration' | 'no-op' | 'command';
  /** The client operation's id for a command; otherwise 0. */
  readonly id: OperationId;
}

export interface RaftInspection extends ReplicaInspection {
  readonly protocol: 'raft';
  readonly role: RaftState['role']['kind'];
  readonly term: number;
  readonly votedFor: ReplicaId | null;
  readonly leader: ReplicaId | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly lastIndex: number;
  /** The newest entries, in log order. */
  readonly entries: readonly InspectedEntry[];
  /**
   * The replicas that have voted for this replica. The list is empty unless it is a candidate or
   * pre-candidate.
   */
  readonly votes: readonly ReplicaId[];
  /**
   * The requests that are waiting at this replica for a leader. Meanwhile the replica probes the
   * voters, and the other fields say how many have answered (`have`), out of how many (`of`), and
   * how many are needed (`need`). Absent if no request is waiting.
   */
  readonly gathering?: NonNullable<Reply['gathered']> & {
    readonly requests: readonly OperationId[];
  };
  /** Each follower's matchIndex. The list is empty unless this replica is the leader. */
  readonly match: readonly { readonly replica: ReplicaId; readonly index: number }[];
}

function inspectEntry(state: RaftState, index: number): InspectedEntry {
  const entry = entryAt(state.log, index)!;
  const id = entry.kind === 'command' ? entry.request.id : 0;
  return { index, term: entry.term, kind: entry.kind, id };
}

export function inspectRaft(state: RaftState): RaftInspection {
  const { self, role, term, votedFor, leader, commitIndex, lastApplied } = state;
  const last = lastIndex(state.log);
  const first = Math.max(state.log.first, last - ENTRIES_SHOWN + 1);
  const entries = Array.from({ length: last - first + 1 }, (_, i) =>
    inspectEntry(state, first + i),
  );
  return {
    protocol: 'raft',
    role: role.kind,
    term,
    votedFor,
    leader,
    commitIndex,
    lastApplied,
    lastIndex: last,
    entries,
    operations: entries.map(({ id }) => id),
    votes: 'votes' in role ? [...role.votes] : [],
    ...(state.held.size > 0 && {
      gathering: { ...countReachableVoters(state), requests: [...state.held.keys()] },
    }),
    match:
      role.kind === 'leader'
        ? state.members.flatMap((replica) =>
            replica === self ? [] : [{ replica, index: role.progress[replica]!.match }],
          )
        : [],
  };
}
