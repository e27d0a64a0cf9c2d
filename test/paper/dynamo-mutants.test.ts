import { expect, test } from 'vitest';
import { KINDS } from '../../src/engine/datatypes/index.ts';
import type { Kind } from '../../src/engine/datatypes/record.ts';
import type { Change } from '../../src/engine/model.ts';
import { dynamoProtocol } from '../../src/engine/protocol/dynamo/dynamo.ts';
import { DYNAMO_BUGS } from '../../src/engine/protocol/dynamo/types.ts';
import type { DynamoConfig, DynamoBug } from '../../src/engine/protocol/dynamo/types.ts';
import {
  MS,
  SECOND,
  cluster,
  crash,
  deliver,
  deliverAll,
  drop,
  groups,
  held,
  invoke,
  pay,
  read,
  restart,
  retry,
  run,
  sync,
  timeout,
  write,
} from '../trace/dynamo/cluster.ts';
import type { Cluster } from '../trace/dynamo/cluster.ts';
import { chosenValueSurvives, onlyOneRivalPays, serial } from './paxos-steps.ts';

type Given = Partial<Omit<DynamoConfig, 'members'>>;

/** One check per bug. Each returns true if the property that the bug breaks still holds. */
const CHECKS: Record<DynamoBug, (given: Given) => boolean> = {
  'hints-count-towards-quorum': (given) => minorityRefuses(given),
  'quorum-of-reachable': (given) => minorityRefuses(given),

  'ack-before-apply': (given) => {
    const nodes = cluster(3, { ...given, write: 'ALL' });
    nodes.disk = 'manual';
    const id = invoke(nodes, 0, write(500));
    sync(nodes, 0);
    deliverAll(nodes);
    // n1 and n2 have not synced the write. If it was acknowledged, it must survive their crash.
    for (const replica of [1, 2]) {
      crash(nodes, replica);
      restart(nodes, replica);
    }
    const acknowledged = nodes.replies.get(id)?.outcome === 'ok';
    return !acknowledged || held(nodes).every((data) => data === 500);
  },

  'hint-dropped-before-ack': (given) => {
    const nodes = cluster(2, { ...given, read: 'ONE', write: 'ONE', antiEntropyInterval: 0 });
    const apart = groups([0], [1]);
    run(nodes, SECOND, apart);
    invoke(nodes, 0, write(500));
    // The first handoff message is lost.
    timeout(nodes, 1, 'heartbeat');
    deliver(nodes, 1, 0);
    drop(nodes, 0, 1);
    run(nodes, 3 * SECOND);
    return held(nodes).every((data) => data === 500);
  },

  'lww-keeps-older': (given) => {
    const nodes = cluster(2, { ...given, read: 'ONE', write: 'ONE' });
    invoke(nodes, 0, write(500));
    deliverAll(nodes);
    nodes.now += SECOND;
    invoke(nodes, 0, write(400));
    deliverAll(nodes);
    return held(nodes).every((data) => data === 400);
  },

  'read-repair-writes-new-stamp': (given) => {
    const nodes = cluster(3, { ...given, hintedHandoff: false, antiEntropyInterval: 0 });
    // An old write reached only n0 and n1. A read repairs n2 while a newer write is in flight.
    invoke(nodes, 0, write(500));
    drop(nodes, 0, 2);
    deliverAll(nodes);
    const reader = invoke(nodes, 2, read());
    deliver(nodes, 2, 0, 'read-request');
    nodes.now += MS;
    const newer = invoke(nodes, 0, write(400));
    nodes.now += MS;
    deliver(nodes, 0, 2, 'read-reply');
    deliverAll(nodes);
    const both = [reader, newer].map((id) => nodes.replies.get(id)?.outcome);
    run(nodes, SECOND);
    return both.join() === 'ok,ok' && held(nodes).every((data) => data === 400);
  },

  'repair-writes-older': (given) => {
    const nodes = cluster(3, { ...given, ...READS_REPAIR });
    missedByOne(nodes);
    invoke(nodes, 2, read());
    deliverAll(nodes);
    return held(nodes).every((data) => data === 500);
  },

  'stamp-of-send-time': (given) => {
    const nodes = cluster(3, given);
    invoke(nodes, 0, pay(100));
    nodes.now += MS;
    // This write lands before the payment's read request arrives, so the payment builds on it.
    invoke(nodes, 1, write(400));
    deliverAll(nodes);
    return held(nodes).every((data) => data === 300);
  },

  'tombstone-dropped': (given) => {
    const nodes = cluster(3, { ...given, hintedHandoff: false });
    invoke(nodes, 0, write(500));
    deliverAll(nodes);
    nodes.now += MS;
    invoke(nodes, 0, write(null));
    drop(nodes, 0, 2);
    run(nodes, 10 * SECOND);
    return held(nodes).every((data) => data === null);
  },

  'merkle-skips-range': (given) => {
    const nodes = cluster(2, { ...given, read: 'ONE', write: 'ONE', hintedHandoff: false });
    const keys = Array.from({ length: 20 }, (_, index) => `key-${index}`);
    for (const key of keys) invoke(nodes, 0, write(500, key));
    drop(nodes, 0, 1);
    run(nodes, 10 * SECOND);
    return keys.every((key) => held(nodes, key).every((data) => data === 500));
  },

  'retry-without-dedupe': (given) => {
    const nodes = cluster(3, given);
    const id = invoke(nodes, 0, pay(100));
    deliverAll(nodes);
    retry(nodes, 0, id, pay(100));
    deliverAll(nodes);
    return held(nodes).every((data) => data === 500);
  },

  'hint-for-wrong-copy': (given) => {
    const nodes = cluster(3, { ...given, antiEntropyInterval: 0, write: 'ONE' });
    const apart = groups([0, 1], [2]);
    run(nodes, SECOND, apart);
    invoke(nodes, 0, write(500));
    run(nodes, SECOND, apart);
    run(nodes, 3 * SECOND);
    return held(nodes).every((data) => data === 500);
  },

  'coordinator-counts-twice': (given) => {
    const nodes = cluster(3, given);
    const id = invoke(nodes, 0, write(500));
    return !nodes.replies.has(id);
  },

  'first-answer-wins': (given) => {
    const nodes = cluster(3, { ...given, ...READS_REPAIR });
    missedByOne(nodes);
    const id = invoke(nodes, 2, read());
    deliverAll(nodes);
    return nodes.replies.get(id)?.seen?.data === 500;
  },

  'time-out-called-refusal': (given) => {
    const nodes = cluster(3, given);
    const id = invoke(nodes, 0, write(500));
    deliver(nodes, 0, 1);
    drop(nodes, 0, 2);
    drop(nodes, 1, 0);
    timeout(nodes, 0, `operation/${id}`);
    return nodes.replies.get(id)?.outcome !== 'failed';
  },

  'repair-not-awaited': (given) => {
    const nodes = cluster(3, { ...given, ...READS_REPAIR, readRepair: 'blocking' });
    invoke(nodes, 0, write(500));
    drop(nodes, 0, 1);
    drop(nodes, 0, 2);
    const first = invoke(nodes, 0, read());
    deliver(nodes, 0, 1, 'read-request');
    deliver(nodes, 1, 0, 'read-reply');
    // The repair message is lost, and then the only replica with the write is partitioned.
    drop(nodes, 0, 1);
    const apart = groups([0], [1, 2]);
    run(nodes, SECOND, apart);
    const second = invoke(nodes, 1, read());
    run(nodes, SECOND, apart);
    const values = [first, second].map((id) => nodes.replies.get(id)?.seen?.data);
    return values.join() !== '500,600';
  },

  'debts-not-counted': (given) => {
    const alone = { read: 'ONE', write: 'ONE', antiEntropyInterval: 0, age: true } as const;
    const nodes = cluster(3, { ...given, ...alone });
    run(nodes, SECOND);
    invoke(nodes, 0, write(500));
    // The write to n2 is lost, while heartbeats continue.
    drop(nodes, 0, 2);
    run(nodes, SECOND);
    const id = invoke(nodes, 2, read());
    const { seen, age = Infinity } = nodes.replies.get(id)!;
    return seen?.data === 500 || age >= SECOND;
  },

  // Each replica has one new change for the other, plus one that both have already; the bug counts that shared
  // change twice.
  'adds-when-merging': (given) =>
    writtenTogether(given, KINDS.counter, () => ({ kind: 'add', amount: 1 })),
  // All three adds happen within the same second, so tags taken from the clock would collide.
  'tags-by-clock': (given) =>
    writtenTogether(given, KINDS.set, (item) => ({ kind: 'act', name: 'add', fields: { item } })),

  'promise-not-synced': (given) => {
    const nodes = serial(3, given);
    return onlyOneRivalPays(nodes, () => {
      crash(nodes, 1);
      restart(nodes, 1);
    });
  },
  // Both proposers read the same clock.
  'ballot-used-twice': (given) => onlyOneRivalPays(serial(3, given)),
  'accepted-value-ignored': (given) => chosenValueSurvives(serial(3, given)),

  'replays-positions': (given) => {
    const words = ['laddoos ', 'diyas ', 'flowers '].map(
      (text) => ({ kind: 'act', name: 'write', fields: { text } }) as const,
    );
    const pages = writtenApart(given, KINDS.text, words);
    return pages.every((page) => page === 'laddoos diyas flowers ');
  },
};

const ONE = { read: 'ONE', write: 'ONE', initial: { wallet: 0 } } as const;

/** Two replicas share one change, then make one each. Returns true if both end up with three. */
function writtenTogether(given: Given, kind: Kind, changing: (name: string) => Change): boolean {
  const nodes = cluster(2, { ...given, ...ONE, kindOf: () => kind });
  const change = (replica: number, name: string): void => {
    invoke(nodes, replica, { f: 'update', key: 'wallet', change: changing(name) });
  };
  change(0, 'diyas');
  deliverAll(nodes);
  change(0, 'lamps');
  change(1, 'sweets');
  deliverAll(nodes);
  return held(nodes).every((count) => count === 3);
}

/** Applies one change at each of three isolated replicas, heals the network, and returns their values. */
function writtenApart(given: Given, kind: Kind, changes: readonly Change[]): unknown[] {
  const nodes = cluster(3, { ...given, ...ONE, kindOf: () => kind });
  const alone = groups([0], [1], [2]);
  run(nodes, SECOND, alone);
  changes.forEach((change, replica) => {
    invoke(nodes, replica, { f: 'update', key: 'wallet', change });
    deliverAll(nodes, alone);
  });
  run(nodes, 5 * SECOND);
  return nodes.states.map((state) => {
    const content = dynamoProtocol.held(state!, 'wallet');
    return kind.show?.(content).items.join('\n') ?? content.data;
  });
}

/** Leaves read repair as the only way for a replica to catch up. */
const READS_REPAIR = { hintedHandoff: false, antiEntropyInterval: 0 } as const;

function missedByOne(nodes: Cluster): void {
  invoke(nodes, 0, write(500));
  drop(nodes, 0, 2);
  deliverAll(nodes);
}

function minorityRefuses(given: Given): boolean {
  const nodes = cluster(5, given);
  run(nodes, SECOND, groups([0, 1], [2, 3, 4]));
  const id = invoke(nodes, 0, write(500));
  run(nodes, 100 * MS, groups([0, 1], [2, 3, 4]));
  return nodes.replies.get(id)?.outcome === 'failed' && held(nodes).every((data) => data === 600);
}

test.each(DYNAMO_BUGS)('the check for %s passes without the bug and fails with it', (bug) => {
  expect(CHECKS[bug]({})).toBe(true);
  expect(CHECKS[bug]({ bug })).toBe(false);
});
