// @everyday
import { expect, test } from 'vitest';
import type { Reply, Request } from '../../../src/engine/model.ts';
import type { DynamoMessage, DynamoVersion } from '../../../src/engine/protocol/dynamo/types.ts';
import { preferenceListOf } from '../../../src/engine/protocol/dynamo/ring.ts';
import * as dynamo from '../../../src/engine/protocol/dynamo/wire.ts';
import type { RaftEntry } from '../../../src/engine/protocol/raft/log.ts';
import type { RaftMessage } from '../../../src/engine/protocol/raft/messages.ts';
import * as raft from '../../../src/engine/protocol/raft/wire.ts';
import { Cluster } from '../../trace/dynamo/cluster.ts';
import { appendEntries } from './raft/logs.ts';

const WORK = 700;
const request: Request = { id: 5, client: 0, op: { f: 'read', key: 'x' } };
const reply: Reply = { outcome: 'ok', answeredBy: [1] };
const overload: Reply = { outcome: 'failed', why: 'overload', answeredBy: [] };

const appendOf = (entries: readonly RaftEntry[]): RaftMessage => appendEntries(1, { entries });
const append = (entries: number): RaftMessage =>
  appendOf(Array.from({ length: entries }, () => ({ term: 1, kind: 'no-op' })));

function snapshot(ids: readonly number[]): RaftMessage {
  const configuration = { index: 0, groups: [[0]], order: 0 };
  const last = { term: 1, kind: 'no-op' } as const;
  const whole = { index: 1, last, configuration, machine: [], sessions: [] };
  return { kind: 'install-snapshot', term: 1, round: 1, snapshot: whole, ids, serves: 0 };
}

test('Raft: an overloaded host still handles heartbeats and votes, and refuses only client requests', () => {
  const forward: RaftMessage = { kind: 'forward', request };
  const answer: RaftMessage = { kind: 'forward-reply', id: 5, reply };
  const vote: RaftMessage = { kind: 'request-vote-reply', term: 1, granted: true };
  const lost: RaftMessage = { kind: 'not-leader', id: 5 };
  const all = [append(0), vote, append(1), forward, answer, lost];
  expect(all.map((one) => raft.processingTimeOf(one, WORK))).toEqual([
    0,
    0,
    WORK,
    WORK,
    WORK,
    WORK,
  ]);
  expect(all.map(raft.mustNotBeDuplicated)).toEqual([false, false, false, true, true, true]);
  expect(raft.overloadReplyTo(append(1))).toBeNull();
  expect(raft.overloadReplyTo(forward)).toEqual({ kind: 'forward-reply', id: 5, reply: overload });
});

test('a Raft message grows with each log entry or snapshot item that it carries', () => {
  const entry = raft.messageSizeInBytes(append(1)) - raft.messageSizeInBytes(append(0));
  // An entry must take over 8 bytes, because it holds at least a term and a command.
  expect(entry).toBeGreaterThan(8);
  expect(raft.messageSizeInBytes(append(3))).toBe(raft.messageSizeInBytes(append(0)) + 3 * entry);
  expect(raft.messageSizeInBytes(snapshot([7, 8]))).toBe(raft.messageSizeInBytes(append(2)));
  expect(raft.messageSizeInBytes({ kind: 'not-leader', id: 5 })).toBe(
    raft.messageSizeInBytes(append(0)),
  );
});

const HEARTBEAT: DynamoMessage = { kind: 'heartbeat', sentAt: 1000, echo: null, held: 0 };

test('Dynamo: a message’s kind determines its processing time, and whether an overloaded host replies with a refusal', () => {
  const on: DynamoMessage = { kind: 'pass-on', request };
  const back: DynamoMessage = { kind: 'pass-back', id: 5, reply };
  const ack: DynamoMessage = { kind: 'copy-ack', operation: 5 };
  const all: DynamoMessage[] = [HEARTBEAT, ack, on, back];
  expect(all.map((one) => dynamo.processingTimeOf(one, WORK))).toEqual([0, WORK, WORK, WORK]);
  expect(all.map(dynamo.mustNotBeDuplicated)).toEqual([false, false, true, true]);
  expect(all.map(dynamo.operationIdOfMessage)).toEqual([0, 5, 5, 5]);
  expect(dynamo.overloadReplyTo(ack)).toBeNull();
  expect(dynamo.overloadReplyTo(on)).toEqual({ kind: 'pass-back', id: 5, reply: overload });
});

const version = (key: string, vector: readonly number[]): DynamoVersion => ({
  key,
  value: { id: 5, data: 1 },
  stamp: [1, 0],
  vector,
  seen: null,
});

test('a Dynamo message’s size grows with the number of versions or Merkle hashes that it carries', () => {
  const sent = (versions: readonly DynamoVersion[]): number =>
    dynamo.messageSizeInBytes({ kind: 'handoff', versions });
  const empty = sent([]);
  const one = version('a', []);
  const long = version('abc', []);
  const known = version('a', [1, 2]);
  // Over 32 bytes, because a version holds at least a key, value, id and timestamp.
  expect(sent([one]) - empty).toBeGreaterThan(32);
  expect(sent([long]) - sent([one])).toBe(2);
  expect(sent([known]) - sent([one])).toBe(16);
  expect(sent([one, one]) - sent([one])).toBe(sent([one]) - empty);
  expect(dynamo.messageSizeInBytes(HEARTBEAT)).toBe(empty);
  const nodes = [0, 1, 2].map((index) => ({ index, hash: 7 }));
  expect(dynamo.messageSizeInBytes({ kind: 'merkle', depth: 1, nodes }) - empty).toBe(24);
});

test('`carries` returns the ids of the writes that a Dynamo or Raft message replicates', () => {
  const held = version('a', []);
  expect(dynamo.carriedVersionIds({ kind: 'copy', owner: 0, version: held })).toEqual([5]);
  expect(dynamo.carriedVersionIds({ kind: 'read-reply', operation: 7, version: held })).toEqual([]);
  const entries: RaftEntry[] = [
    { term: 1, kind: 'no-op' },
    { term: 1, kind: 'command', request },
    { term: 1, kind: 'no-op' },
    { term: 1, kind: 'command', request: { ...request, id: 6 } },
  ];
  expect(raft.carriedVersionIds(appendOf(entries))).toEqual([5, 6]);
  expect(raft.carriedVersionIds(appendOf(entries.slice(3)))).toEqual([6]);
  expect(raft.carriedVersionIds(append(0))).toEqual([]);
  expect(raft.carriedVersionIds(snapshot([7, 8]))).toEqual([7, 8]);
});

test('the `perRegion` setting gives each key exactly that many replicas in each region', () => {
  const regions = ['west', 'west', 'west', 'south', 'south', 'south'];
  const nodes = new Cluster(6, { regions, perRegion: 2 });
  for (const key of ['wallet', 'a', 'b', 'c']) {
    const { owners, fallbacks } = preferenceListOf(nodes.state(0).ring, key);
    const places = owners.map((owner) => regions[owner]).sort((a, b) => (a! < b! ? -1 : 1));
    expect(places).toEqual(['south', 'south', 'west', 'west']);
    expect(fallbacks).toHaveLength(2);
  }
});
