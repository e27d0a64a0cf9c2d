// @everyday
import { expect, test } from 'vitest';
import { DATA_KINDS } from '../../../../src/engine/datatypes/index.ts';
import type { DataKind } from '../../../../src/engine/datatypes/record.ts';
import type { Change } from '../../../../src/engine/model.ts';
import { dynamoProtocol } from '../../../../src/engine/protocol/dynamo/dynamo.ts';
import { DYNAMO_BUGS } from '../../../../src/engine/protocol/dynamo/types.ts';
import type { DynamoBug } from '../../../../src/engine/protocol/dynamo/types.ts';
import { Cluster, groups, MS, pay, read, SECOND, write } from '../../../trace/dynamo/cluster.ts';
import type { Given } from '../../../trace/dynamo/cluster.ts';
import { chosenValueSurvives, onlyOneRivalPays, serial } from './paxos/steps.ts';

/** One check per injectable bug. Each returns true if the system behaves correctly, and false if the bug shows. */
const CHECKS: Record<DynamoBug, (given: Given) => boolean> = {
  'hints-count-towards-quorum': (given) => minorityRefuses(given),
  'quorum-of-reachable': (given) => minorityRefuses(given),

  'ack-before-apply': (given) => {
    const nodes = new Cluster(3, { ...given, write: 'ALL' });
    nodes.disk = 'manual';
    const id = nodes.invoke(0, write(500));
    nodes.sync(0);
    nodes.deliverAll();
    // Crash replicas 1 and 2 before they sync the write to disk. If it was already acknowledged, it must survive.
    for (const replica of [1, 2]) {
      nodes.crash(replica);
      nodes.restart(replica);
    }
    const acknowledged = nodes.replies.get(id)?.outcome === 'ok';
    return !acknowledged || nodes.held().every((data) => data === 500);
  },

  'hint-dropped-before-ack': (given) => {
    const nodes = new Cluster(2, { ...given, read: 'ONE', write: 'ONE', antiEntropyInterval: 0 });
    const apart = groups([0], [1]);
    nodes.run(SECOND, apart);
    nodes.invoke(0, write(500));
    // Replica 1's heartbeat prompts replica 0 to hand off its hint. Drop that handoff, so that the write reaches
    // replica 1 only if replica 0 keeps the hint and retries.
    nodes.timeout(1, 'heartbeat');
    nodes.deliver(1, 0);
    nodes.drop(0, 1);
    nodes.run(3 * SECOND);
    return nodes.held().every((data) => data === 500);
  },

  'lww-keeps-older': (given) => {
    const nodes = new Cluster(2, { ...given, read: 'ONE', write: 'ONE' });
    nodes.perform(0, write(500));
    nodes.now += SECOND;
    nodes.perform(0, write(400));
    return nodes.held().every((data) => data === 400);
  },

  'read-repair-writes-new-stamp': (given) => {
    const nodes = new Cluster(3, { ...given, hintedHandoff: false, antiEntropyInterval: 0 });
    // Replica 2 misses the first write. The read repair that follows must not overwrite a newer, concurrent write.
    nodes.invoke(0, write(500));
    nodes.drop(0, 2);
    nodes.deliverAll();
    const reader = nodes.invoke(2, read());
    nodes.deliver(2, 0, 'read-request');
    nodes.now += MS;
    const newer = nodes.invoke(0, write(400));
    nodes.now += MS;
    nodes.deliver(0, 2, 'read-reply');
    nodes.deliverAll();
    const both = [reader, newer].map((id) => nodes.replies.get(id)?.outcome);
    nodes.run(SECOND);
    return both.join() === 'ok,ok' && nodes.held().every((data) => data === 400);
  },

  'repair-writes-older': (given) => {
    const nodes = new Cluster(3, { ...given, ...READS_REPAIR });
    missedByOne(nodes);
    nodes.perform(2, read());
    return nodes.held().every((data) => data === 500);
  },

  'stamp-of-send-time': (given) => {
    const nodes = new Cluster(3, given);
    nodes.invoke(0, pay(100));
    nodes.now += MS;
    // This write sets the balance to 400 before the pending payment of 100 reads it, so 300 must remain.
    nodes.perform(1, write(400));
    return nodes.held().every((data) => data === 300);
  },

  'tombstone-dropped': (given) => {
    const nodes = new Cluster(3, { ...given, hintedHandoff: false });
    nodes.perform(0, write(500));
    nodes.now += MS;
    nodes.invoke(0, write(null));
    nodes.drop(0, 2);
    nodes.run(10 * SECOND);
    return nodes.held().every((data) => data === null);
  },

  'merkle-skips-range': (given) => {
    const nodes = new Cluster(2, { ...given, read: 'ONE', write: 'ONE', hintedHandoff: false });
    const keys = Array.from({ length: 20 }, (_, index) => `key-${index}`);
    for (const key of keys) nodes.invoke(0, write(500, key));
    nodes.drop(0, 1);
    nodes.run(10 * SECOND);
    return keys.every((key) => nodes.held(key).every((data) => data === 500));
  },

  'retry-without-dedupe': (given) => {
    const nodes = new Cluster(3, given);
    const id = nodes.perform(0, pay(100));
    nodes.retry(0, id, pay(100));
    nodes.deliverAll();
    return nodes.held().every((data) => data === 500);
  },

  'hint-for-wrong-copy': (given) => {
    const nodes = new Cluster(3, { ...given, antiEntropyInterval: 0, write: 'ONE' });
    const apart = groups([0, 1], [2]);
    nodes.run(SECOND, apart);
    nodes.invoke(0, write(500));
    nodes.run(SECOND, apart);
    nodes.run(3 * SECOND);
    return nodes.held().every((data) => data === 500);
  },

  'coordinator-counts-twice': (given) => {
    const nodes = new Cluster(3, given);
    const id = nodes.invoke(0, write(500));
    return !nodes.replies.has(id);
  },

  'first-answer-wins': (given) => {
    const nodes = new Cluster(3, { ...given, ...READS_REPAIR });
    missedByOne(nodes);
    const id = nodes.perform(2, read());
    return nodes.replies.get(id)?.seen?.data === 500;
  },

  'time-out-called-refusal': (given) => {
    const nodes = new Cluster(3, given);
    const id = nodes.invoke(0, write(500));
    nodes.deliver(0, 1);
    nodes.drop(0, 2);
    nodes.drop(1, 0);
    nodes.timeout(0, `operation/${id}`);
    return nodes.replies.get(id)?.outcome !== 'failed';
  },

  'repair-not-awaited': (given) => {
    const nodes = new Cluster(3, { ...given, ...READS_REPAIR, readRepair: 'blocking' });
    nodes.invoke(0, write(500));
    nodes.drop(0, 1);
    nodes.drop(0, 2);
    const first = nodes.invoke(0, read());
    nodes.deliver(0, 1, 'read-request');
    nodes.deliver(1, 0, 'read-reply');
    // Drop the read repair message, then cut off replica 0, the only replica that has the write.
    nodes.drop(0, 1);
    const apart = groups([0], [1, 2]);
    nodes.run(SECOND, apart);
    const second = nodes.invoke(1, read());
    nodes.run(SECOND, apart);
    const values = [first, second].map((id) => nodes.replies.get(id)?.seen?.data);
    return values.join() !== '500,600';
  },

  'debts-not-counted': (given) => {
    const alone = {
      read: 'ONE',
      write: 'ONE',
      antiEntropyInterval: 0,
      reportsStaleness: true,
    } as const;
    const nodes = new Cluster(3, { ...given, ...alone });
    nodes.run(SECOND);
    nodes.invoke(0, write(500));
    // Replica 2 misses the write. A read there must either return the write or report an `age` of at least 1 s.
    nodes.drop(0, 2);
    nodes.run(SECOND);
    const id = nodes.invoke(2, read());
    const { seen, age = Infinity } = nodes.replies.get(id)!;
    return seen?.data === 500 || age >= SECOND;
  },

  // This bug sums the counters when it merges them, so an increment that both replicas have is counted twice.
  'adds-when-merging': (given) =>
    writtenTogether(given, DATA_KINDS.counter, () => ({ kind: 'add', amount: 1 })),
  // This bug derives OR-set tags from the clock. All the adds here happen within one second, so their tags collide.
  'tags-by-clock': (given) =>
    writtenTogether(given, DATA_KINDS.set, (item) => ({
      kind: 'act',
      name: 'add',
      fields: { item },
    })),

  'promise-not-synced': (given) => {
    const nodes = serial(3, given);
    return onlyOneRivalPays(nodes, () => {
      nodes.crash(1);
      nodes.restart(1);
    });
  },
  // Two Paxos proposers start at the same clock time, so with this bug their ballots can be equal.
  'ballot-used-twice': (given) => onlyOneRivalPays(serial(3, given)),
  'accepted-value-ignored': (given) => chosenValueSurvives(serial(3, given)),

  'replays-positions': (given) => {
    const words = ['laddoos ', 'diyas ', 'flowers '].map(
      (text) => ({ kind: 'act', name: 'write', fields: { text } }) as const,
    );
    const pages = writtenApart(given, DATA_KINDS.text, words);
    return pages.every((page) => page === 'laddoos diyas flowers ');
  },
};

const ONE = { read: 'ONE', write: 'ONE', initial: { wallet: 0 } } as const;

/** Makes one CRDT update, then two concurrent ones. Returns true if both replicas end up with all three updates. */
function writtenTogether(
  given: Given,
  kind: DataKind,
  changing: (name: string) => Change,
): boolean {
  const nodes = new Cluster(2, { ...given, ...ONE, kindOf: () => kind });
  const change = (replica: number, name: string): void => {
    nodes.invoke(replica, { f: 'update', key: 'wallet', change: changing(name) });
  };
  change(0, 'diyas');
  nodes.deliverAll();
  change(0, 'lamps');
  change(1, 'sweets');
  nodes.deliverAll();
  return nodes.held().every((count) => count === 3);
}

/** Applies one change at each of three isolated replicas, heals the network, and returns their values. */
function writtenApart(given: Given, kind: DataKind, changes: readonly Change[]): unknown[] {
  const nodes = new Cluster(3, { ...given, ...ONE, kindOf: () => kind });
  const alone = groups([0], [1], [2]);
  nodes.run(SECOND, alone);
  changes.forEach((change, replica) => {
    nodes.perform(replica, { f: 'update', key: 'wallet', change }, alone);
  });
  nodes.run(5 * SECOND);
  return nodes.states.map((state) => {
    const content = dynamoProtocol.held(state!, 'wallet');
    return kind.show?.(content).items.join('\n') ?? content.data;
  });
}

/** Leaves read repair as the only way for a replica to catch up. */
const READS_REPAIR = { hintedHandoff: false, antiEntropyInterval: 0 } as const;

function missedByOne(nodes: Cluster): void {
  nodes.invoke(0, write(500));
  nodes.drop(0, 2);
  nodes.deliverAll();
}

function minorityRefuses(given: Given): boolean {
  const nodes = new Cluster(5, given);
  nodes.run(SECOND, groups([0, 1], [2, 3, 4]));
  const id = nodes.invoke(0, write(500));
  nodes.run(100 * MS, groups([0, 1], [2, 3, 4]));
  return nodes.replies.get(id)?.outcome === 'failed' && nodes.held().every((data) => data === 600);
}

test.each(DYNAMO_BUGS)(
  'each injectable Dynamo bug has a check that passes without the bug and fails with it: %s',
  (bug) => {
    expect(CHECKS[bug]({})).toBe(true);
    expect(CHECKS[bug]({ bug })).toBe(false);
  },
);
