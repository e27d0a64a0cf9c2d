/**
 * Describes the Raft servers of a whiteboard in CP mode as plain data: each server's log, its role,
 * and the result of the election that it could start.
 */
import type { LogEntry, OperationId } from '../../../engine/model.ts';
import type { Board } from '../board.ts';
import { replicaIdsOf } from '../settings.ts';
import { isUp, replicaOnHost } from '../situation.ts';
import { simulateElection } from './election.ts';
import type { Election } from './election.ts';

export interface BoardLogEntry {
  readonly term: number;
  /**
   * The client request in this entry. Null for a no-op, and for an entry in the initial logs that
   * the user typed.
   */
  readonly request: OperationId | null;
  /** True for the no-op entry with which a leader begins its term. */
  readonly isNoOp: boolean;
  /** True if some leader has committed the entry, whether or not this server knows that. */
  readonly isCommitted: boolean;
}

export interface RaftServer {
  readonly id: string;
  readonly role: 'leader' | 'candidate' | 'follower' | 'down';
  /** The server's current term, or null while the server is down. */
  readonly term: number | null;
  /** The server's log, starting at index 1. A server that is down keeps its log. */
  readonly log: readonly BoardLogEntry[];
  readonly election: Election | null;
}

/** Returns the board and all of its earlier versions, latest first. */
function boardsUpTo(latest: Board): Board[] {
  const boards: Board[] = [];
  for (let board: Board | null = latest; board; board = board.before) boards.push(board);
  return boards;
}

/**
 * Returns a server's log entries from index 1 on, or undefined while the server is down. Index 0 is
 * skipped because it holds the initial configuration. A board's run is too short for a snapshot to
 * have removed any entries.
 */
function entriesAt({ simulation }: Board, slot: number): readonly LogEntry[] | undefined {
  const { protocol, state } = simulation.replicas[slot]!;
  const log = state && protocol.log!(state);
  return log?.entries.slice(1, log.length);
}

/**
 * Returns the longest log prefix that any server has ever committed. Earlier steps are examined
 * too, because a server forgets its commit index when it crashes.
 */
function committedEntries(latest: Board): readonly LogEntry[] {
  let committed: readonly LogEntry[] = [];
  for (const board of boardsUpTo(latest))
    for (const { slot } of board.simulation.replicas) {
      const { commitIndex = 0 } = board.simulation.facts(slot) ?? {};
      if (commitIndex > committed.length) committed = entriesAt(board, slot)!.slice(0, commitIndex);
    }
  return committed;
}

/** Returns the state of each Raft server, or an empty list if the board is not in CP mode. */
export function raftServers(board: Board): RaftServer[] {
  const { settings, simulation } = board;
  if (settings.mode !== 'cp') return [];
  const committed = committedEntries(board);
  return replicaIdsOf(settings).map((id) => {
    const { slot } = replicaOnHost(simulation, id)!;
    const { role = 'down', term = null } = simulation.facts(slot) ?? {};
    const lastUp = boardsUpTo(board).find((earlier) => isUp(earlier.simulation, id))!;
    const log = entriesAt(lastUp, slot)!.map((entry, at) => ({
      term: entry.term,
      request: entry.request?.id ?? null,
      isNoOp: !entry.request && !settings.logs.some((typed) => typed.log[at] === entry.term),
      isCommitted: committed[at]?.term === entry.term,
    }));
    return {
      id,
      role: role as RaftServer['role'],
      term,
      log,
      election: simulateElection(board, id),
    };
  });
}
