/**
 * Tests the Dynamo protocol alone, without the simulation kernel. After random faults heal, the replicas must agree and
 * hold no hints.
 */
import { expect, test } from 'vitest';
import { compareStamps } from '../../../../src/engine/causality/stamp.ts';
import { INITIAL_VERSION_ID } from '../../../../src/engine/model.ts';
import { dynamoProtocol } from '../../../../src/engine/protocol/dynamo/dynamo.ts';
import type { DynamoConfig } from '../../../../src/engine/protocol/dynamo/types.ts';
import { Cluster, MS, pay, read, SECOND, write } from '../../../trace/dynamo/cluster.ts';
import type { Joined } from '../../../trace/dynamo/cluster.ts';
import { dice, unconverged } from './dynamo-random-run.ts';

const SEEDS = Array.from({ length: 25 }, (_, index) => index + 1);
const KEYS = ['wallet', 'savings', 'bonus'];
const TURNS = 40;

type Dice = ReturnType<typeof dice>;

function knobs({ oneOf, below }: Dice, replicas: number): Partial<DynamoConfig> {
  return {
    n: replicas - below(3),
    read: oneOf(['ONE', 'QUORUM', 'ALL', 1, 2]),
    write: oneOf(['ONE', 'QUORUM', 'ALL', 1, 2]),
    quorum: oneOf(['strict', 'sloppy']),
    readRepair: oneOf(['off', 'async', 'blocking']),
    readFanout: oneOf(['all', 'quorum']),
    timestampSource: oneOf(['coordinator', 'client']),
    initial: { wallet: 600, savings: 9000 },
  };
}

/** One round: a random partition and loss rate, maybe a crash or restart, a few operations, a wait. */
function faultRound(nodes: Cluster, random: Dice, crashes: boolean): void {
  const replicas = nodes.states.length;
  const side = nodes.states.map(() => random.below(2));
  const loss = random.oneOf([0, 0, 10, 50]);
  const joined: Joined = (a, b) => side[a] === side[b] && random.below(100) >= loss;
  const victim = random.below(replicas);
  if (crashes && random.below(4) === 0) {
    if (nodes.states[victim] === undefined) nodes.restart(victim);
    else nodes.crash(victim);
  }
  for (let count = random.below(4); count > 0; count -= 1) {
    const replica = random.below(replicas);
    if (nodes.states[replica] === undefined) continue;
    const key = random.oneOf(KEYS);
    nodes.invoke(replica, random.oneOf([read(key), pay(10, key), write(random.below(1000), key)]));
    if (random.below(2) === 0) nodes.run(1, joined);
  }
  nodes.run(random.below(600) * MS, joined);
}

function heal(nodes: Cluster, duration: number): void {
  for (const [replica, state] of nodes.states.entries()) {
    if (state === undefined) nodes.restart(replica);
  }
  nodes.run(duration);
}

function survivors(nodes: Cluster, key: string): number[] {
  const ids = nodes.states.flatMap((state) => state!.store.get(key)?.value.id ?? []);
  return [...new Set(ids)].filter((id) => id !== INITIAL_VERSION_ID);
}

/**
 * Returns the id of the newest version of `key` on any disk, as a one-item list (empty if there is none). That version
 * must survive, even if it was never acknowledged.
 */
function newestOnDisk(nodes: Cluster, key: string): number[] {
  const newest = nodes.journals
    .flat()
    .flatMap((record) => (record.kind === 'applied' ? [record.version] : []))
    .filter((version) => version.key === key)
    .sort((a, b) => compareStamps(b.stamp, a.stamp))[0];
  return newest === undefined ? [] : [newest.value.id];
}

function runAndHeal(seed: number, given: Partial<DynamoConfig>, crashes: boolean) {
  const random = dice(seed);
  const replicas = 3 + random.below(3);
  const nodes = new Cluster(replicas, { ...knobs(random, replicas), ...given });
  for (let turn = 0; turn < TURNS; turn += 1) faultRound(nodes, random, crashes);
  heal(nodes, 20 * SECOND);
  const replicaViews = nodes.states.map((state) => ({ protocol: dynamoProtocol, state }));
  return { nodes, owed: unconverged({ replicas: replicaViews }) };
}

const NONE = { differing: [], hints: 0 };

test.each([
  { means: 'anti-entropy and hinted handoff', given: {}, crashes: true },
  { means: 'anti-entropy alone', given: { hintedHandoff: false }, crashes: true },
  // No crashes here: a crashed coordinator forgets which writes need hints, so replicas would not converge.
  { means: 'hinted handoff alone', given: { antiEntropyInterval: 0 }, crashes: false },
])(
  'after random faults heal, Dynamo replicas converge on the newest write by means of $means',
  ({ given, crashes }) => {
    for (const seed of SEEDS) {
      const { nodes, owed } = runAndHeal(seed, given, crashes);
      expect({ seed, owed }).toEqual({ seed, owed: NONE });
      for (const key of KEYS) {
        expect({ seed, key, ids: survivors(nodes, key) }).toEqual({
          seed,
          key,
          ids: newestOnDisk(nodes, key),
        });
      }
    }
  },
);

test('the convergence check detects an injected bug that drops a Dynamo hint before its target acknowledges it', () => {
  const owing = SEEDS.filter((seed) => {
    const given = { antiEntropyInterval: 0, bug: 'hint-dropped-before-ack' } as const;
    return runAndHeal(seed, given, false).owed.differing.length > 0;
  });
  expect(owing.length).toBeGreaterThan(0);
});
