/**
 * Reads and validates the result of `raftState(node)`. A user's protocol may export that function
 * to declare a replica's role, term and log. The protocol can then be displayed and checked as a
 * Raft implementation.
 */
import type { OperationId, ReplicaId, ReplicaLog } from '../../model.ts';
import { getLoadedSandbox } from './load.ts';
import { ProtocolError } from './problem.ts';
import { RAFT_STATE_FUNCTION_NAME } from './types.ts';
import type { CustomConfig, CustomState } from './types.ts';

const ROLES = ['follower', 'candidate', 'leader'] as const;
const OPTIONAL = ['log', 'commitIndex'] as const;

/**
 * A log entry as reported by the user's `raftState` function, reduced to the fields by which
 * entries are compared across replicas. Any other fields that the user's code stores in an entry
 * may differ between replicas.
 */
export interface DeclaredLogEntry {
  readonly term: number;
  /**
   * The id of the first client request found anywhere inside the entry, or 0 if the entry contains
   * no request.
   */
  readonly request: OperationId;
}

/** A replica's Raft state, as reported by the user's `raftState` function. */
export interface DeclaredRaftState {
  readonly role: (typeof ROLES)[number];
  readonly term: number;
  readonly votedFor: ReplicaId | null;
  /** The replica's log. As in the Raft paper, the first entry has index 1. */
  readonly log: readonly DeclaredLogEntry[];
  /** The index of the last committed entry, capped at the log's length. */
  readonly commitIndex: number;
  /**
   * The optional fields that the user's code left out. They are treated as an empty log and a
   * commit index of 0.
   */
  readonly missing: readonly ('log' | 'commitIndex')[];
  /**
   * The JSON of each log entry, which is kept so that unchanged entries need not be parsed again.
   */
  readonly texts: readonly string[];
}

const isCount = (value: unknown): value is number =>
  Number.isInteger(value) && (value as number) >= 0;

function requestIn(entry: unknown): OperationId {
  const pending = [entry];
  for (const value of pending) {
    if (typeof value !== 'object' || value === null) continue;
    const { id, tag } = value as Record<string, unknown>;
    if (typeof id === 'number' && typeof tag === 'string') return id;
    pending.push(...Object.values(value));
  }
  return 0;
}

/**
 * Reduces a log entry of the user's protocol to its term and the id of the client request in it.
 */
export const toDeclaredEntry = (entry: unknown, term: number): DeclaredLogEntry => ({
  term,
  request: requestIn(entry),
});

/**
 * Parses the JSON that the user's `raftState` returned. Throws a `ProtocolError` if a field is
 * invalid.
 */
export function parseDeclaredRaftState(
  json: string,
  { list, replicas, declared: before }: CustomState,
  { source }: CustomConfig,
): DeclaredRaftState {
  const given = JSON.parse(json) as Record<string, unknown>;
  const { role, term, votedFor, commitIndex = 0, log = [], isList } = given;
  const invalidField = (field: string, value: unknown): ProtocolError =>
    new ProtocolError({
      cause: 'bad-declaration',
      detail: `${field} = ${JSON.stringify(value)}`,
      line: getLoadedSandbox().outline(source).lines.get(RAFT_STATE_FUNCTION_NAME)!,
    });
  const knownRole = ROLES.find((candidate) => candidate === String(role).toLowerCase());
  if (!knownRole) throw invalidField('role', role);
  if (!isCount(term)) throw invalidField('term', term);
  if (!isCount(commitIndex)) throw invalidField('commitIndex', commitIndex);
  if (!Array.isArray(log)) throw invalidField('log', log);
  const texts = isList ? list.slice() : log.map((entry) => JSON.stringify(entry));
  const entries = texts.map((text, at): DeclaredLogEntry => {
    if (text === before?.texts[at]) return before.log[at]!;
    const entry = JSON.parse(text) as { term?: unknown } | null;
    if (!isCount(entry?.term)) throw invalidField(`log[${at}].term`, entry?.term);
    return toDeclaredEntry(entry, entry.term);
  });
  return {
    role: knownRole,
    term,
    votedFor: replicas.find((id) => id === votedFor) ?? null,
    log: entries,
    commitIndex: Math.min(commitIndex, entries.length),
    missing: OPTIONAL.filter((field) => !(field in given)),
    texts,
  };
}

const logs = new WeakMap<DeclaredRaftState, ReplicaLog>();

/**
 * Converts a declared log to the form that the built-in Raft uses, which has a placeholder entry of
 * term 0 at index 0.
 */
export function replicaLogOf(declared: DeclaredRaftState): ReplicaLog {
  if (!logs.has(declared)) {
    const own = declared.log.map(({ term, request: id }) => ({
      term,
      ...(id > 0 && { request: { id } }),
    }));
    logs.set(declared, { entries: [{ term: 0 }, ...own], first: 0, length: own.length + 1 });
  }
  return logs.get(declared)!;
}
