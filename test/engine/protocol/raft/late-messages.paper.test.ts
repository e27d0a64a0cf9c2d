// @everyday
import { expect, test } from 'vitest';
import { SECOND } from '../../runs.ts';
import { entriesFrom, lastIndex } from '../../../../src/engine/protocol/raft/log.ts';
import type { RaftJournalRecord } from '../../../../src/engine/protocol/raft/messages.ts';
import { createRaft } from '../../../../src/engine/protocol/raft/raft.ts';
import { raftConfig } from '../../../../src/engine/protocol/raft/settings.ts';
import { createRegisterMachine } from '../../../../src/engine/protocol/state-machine/register.ts';
import * as dynamo from '../../../trace/dynamo/cluster.ts';
import { Cluster, elected } from '../../../trace/raft/cluster.ts';

function compacted(): Cluster {
  const cluster = elected({ size: 2, settings: { snapshotAfter: 4 } });
  for (let data = 1; data <= 8; data++) cluster.perform(0, { f: 'write', key: 'x', data });
  cluster.heartbeat(0);
  return cluster;
}

test('pre-votes that arrive after the leader is heard from again do not start an election', () => {
  const cluster = elected({ size: 5 });
  cluster.now += SECOND;
  cluster.timeout(1);
  for (const id of [2, 3, 4]) cluster.deliver(1, id, 'pre-vote');
  cluster.timeout(0, 'heartbeat');
  cluster.deliver(0, 1, 'append-entries');
  for (const id of [2, 3, 4]) cluster.deliver(id, 1, 'pre-vote-reply');
  expect(cluster.state(1)).toMatchObject({ term: 1, leader: 0, role: { kind: 'follower' } });
});

test('an AppendEntries that overlaps the snapshot leaves the log unchanged', () => {
  const cluster = compacted();
  const { log, term } = cluster.state(1);
  const all = cluster.seats[1]!.journal.flatMap((record) =>
    record.kind === 'entries' ? record.entries : [],
  );
  const before = [log.first, ...entriesFrom(log, log.first)];
  const from = log.first - 2;
  cluster.inject(0, 1, {
    kind: 'append-entries',
    term,
    prevLogIndex: from - 1,
    prevLogTerm: all[from - 1]!.term,
    entries: all.slice(from, lastIndex(log) + 1),
    leaderCommit: 0,
    round: 1,
    serves: 0,
  });
  expect([log.first, ...entriesFrom(log, log.first)]).toEqual(before);
  expect(cluster.invariants.broken).toEqual([]);
});

test('a compacted Raft log returns no more entries than requested', () => {
  const { log } = compacted().state(0);
  expect(log.first).toBeGreaterThan(0);
  expect(entriesFrom(log, log.first + 1, 1)).toEqual([log.entries[1]]);
});

test('a Raft replica that is configured to start with a term and a log still has them after a crash', () => {
  const members = [0, 1];
  const past = { term: 1, log: [1], elapsed: 0 };
  const config = { ...raftConfig(members), past };
  const raft = createRaft(createRegisterMachine({ x: 0 }));
  const journal: RaftJournalRecord[] = [];
  const nothing = (): void => {};
  const out = {
    send: nothing,
    respond: nothing,
    setTimer: nothing,
    cancelTimer: nothing,
    call: nothing,
  };
  const persist = (record: RaftJournalRecord): unknown => journal.push(record);
  const first = raft.boot(0, config, journal);
  const persistence = { persist, persistMeanwhile: () => true };
  raft.step(first, { kind: 'started', now: 0 }, config, { ...out, ...persistence, note: nothing });
  expect(first.term).toBe(1);
  expect(raft.boot(0, config, journal)).toMatchObject({ term: 1, log: { length: 2 } });
});

test('Dynamo answers a retried read even while the first attempt is still waiting for some replicas', () => {
  const nodes = new dynamo.Cluster(3, { read: 'ONE', readFanout: 'all' });
  const id = nodes.invoke(0, dynamo.read());
  const answers = (): number => nodes.log.filter((line) => line.includes('  answer')).length;
  nodes.exchange(0, 1);
  expect(answers()).toBe(1);
  nodes.retry(0, id, dynamo.read());
  nodes.deliverAll();
  expect(answers()).toBe(2);
});

test('when a read repair is acknowledged after its read timed out, the client gets no second reply', () => {
  const nodes = new dynamo.Cluster(3, {
    read: 'ALL',
    readRepair: 'blocking',
    hintedHandoff: false,
  });
  nodes.invoke(0, dynamo.write(500));
  nodes.drop(0, 2);
  nodes.deliverAll();
  const id = nodes.invoke(0, dynamo.read());
  for (const replica of [1, 2]) nodes.exchange(0, replica);
  nodes.deliver(0, 2, 'read-repair');
  nodes.timeout(0, `operation/${id}`);
  const answered = nodes.log.filter((line) => line.includes('answer')).length;
  nodes.deliver(2, 0, 'read-repair-ack');
  expect(nodes.log.filter((line) => line.includes('answer'))).toHaveLength(answered);
  expect(nodes.held()).toEqual([500, 500, 500]);
});

test('a new write replaces the stored version even if its coordinator’s clock is behind', () => {
  const nodes = new dynamo.Cluster(3, {}, [0, -SECOND / 2]);
  for (const [replica, data] of [500, 400].entries()) {
    nodes.perform(replica, dynamo.write(data));
  }
  expect(nodes.held()).toEqual([400, 400, 400]);
});
