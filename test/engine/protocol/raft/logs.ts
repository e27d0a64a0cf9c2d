import type {
  RaftMessage,
  RaftJournalRecord,
} from '../../../../src/engine/protocol/raft/messages.ts';
import { packOperationId } from '../../../../src/engine/model.ts';

const MEMBERS = [0, 1, 2, 3, 4, 5, 6];

/** Builds the journal of a replica in `term`. `terms` gives each log entry's term, from index 1. */
export function logOf(term: number, terms: readonly number[], size = 2): RaftJournalRecord[] {
  const members = MEMBERS.slice(0, size);
  const entries = terms.map((entryTerm, i) => {
    const id = packOperationId(entryTerm, i);
    const request = { id, client: entryTerm, op: { f: 'write', key: 'x', data: id } } as const;
    return { term: entryTerm, kind: 'command', request } as const;
  });
  return [
    { kind: 'entries', from: 0, entries: [{ term: 0, kind: 'configuration', members }] },
    { kind: 'vote', term, votedFor: null },
    { kind: 'entries', from: 1, entries },
  ];
}

export const read = { f: 'read', key: 'x' } as const;
export const write = (data: number) => ({ f: 'write', key: 'x', data }) as const;
export const noop = (term: number) => ({ term, kind: 'no-op' }) as const;

type AppendEntries = Extract<RaftMessage, { kind: 'append-entries' }>;

export const appendEntries = (term: number, fields: Partial<AppendEntries> = {}): RaftMessage => ({
  kind: 'append-entries',
  term,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
  round: 1,
  serves: 0,
  ...fields,
});
