// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hashIntegers, hashText32 } from '../../../src/engine/causality/hash.ts';
import {
  MERKLE_LEAF_DEPTH,
  merkleChildrenOf,
  differingNodes,
  merkleLeafOf,
  merkleTree,
  merkleRootOf,
} from '../../../src/engine/causality/merkle.ts';
import type { MerkleEntry } from '../../../src/engine/causality/merkle.ts';
import { forAll } from '../../for-all.ts';

const entries: fc.Arbitrary<MerkleEntry[]> = fc.uniqueArray(
  fc.record({
    key: fc.integer({ min: 0, max: 200 }).map((index) => `wallet-${index}`),
    id: fc.nat(3),
    stamp: fc.tuple(fc.nat(2), fc.nat(2)),
  }),
  { selector: ({ key }) => key, maxLength: 40 },
);

/** Compares two Merkle trees from the root down. Returns the differing leaves and the count of nodes sent. */
function exchange(a: readonly MerkleEntry[], b: readonly MerkleEntry[]) {
  const trees = [merkleTree(a), merkleTree(b)] as const;
  let nodes = merkleRootOf(trees[0]);
  let sent = nodes.length;
  for (let depth = 0; ; depth += 1) {
    const mine = trees[(depth + 1) % 2]!;
    const different = differingNodes(mine, depth, nodes);
    if (depth === MERKLE_LEAF_DEPTH || different.length === 0) return { leaves: different, sent };
    nodes = merkleChildrenOf(mine, depth, different);
    sent += nodes.length;
  }
}

function differentLeaves(a: readonly MerkleEntry[], b: readonly MerkleEntry[]): number[] {
  const text = ({ key, id, stamp }: MerkleEntry): string => `${key} ${id} ${stamp.join(' ')}`;
  const inA = new Set(a.map(text));
  const inB = new Set(b.map(text));
  const different = [
    ...a.filter((entry) => !inB.has(text(entry))),
    ...b.filter((entry) => !inA.has(text(entry))),
  ];
  return [...new Set(different.map(({ key }) => merkleLeafOf(key)))].sort((x, y) => x - y);
}

test('a Merkle exchange finds exactly the leaves that differ', async () => {
  await forAll(entries, entries, (a, b) => {
    expect(exchange(a, b).leaves).toEqual(differentLeaves(a, b));
  });
});

test('Dynamo §4.7: replicas that agree exchange only the Merkle root hash', async () => {
  await forAll(entries, (same) => {
    expect(exchange(same, [...same].reverse())).toEqual({ leaves: [], sent: 1 });
  });
});

test('Dynamo §4.7: a single differing key is found without walking the Merkle tree’s other branches', () => {
  const many = Array.from({ length: 100 }, (_, index) => ({
    key: `wallet-${index}`,
    id: 1,
    stamp: [1, 0] as const,
  }));
  const behind = many.map((entry) => (entry.key === 'wallet-7' ? { ...entry, id: 0 } : entry));
  expect(exchange(many, behind)).toEqual({
    leaves: [merkleLeafOf('wallet-7')],
    sent: 1 + 4 + 4 + 4,
  });
});

test('hashIntegers is sensitive to bits above 32 and to element order', () => {
  expect(hashIntegers([5])).not.toBe(hashIntegers([5 + 2 ** 32]));
  expect(hashIntegers([1, 2])).not.toBe(hashIntegers([2, 1]));
});

test('hashes match recorded values, so the hash ring is the same across JavaScript engines and releases', () => {
  expect([hashText32(''), hashText32('wallet'), hashText32('0:0')]).toMatchInlineSnapshot(`
    [
      2872998923,
      2249769346,
      1000101619,
    ]
  `);
  expect(hashIntegers([0, 1, 2 ** 40])).toMatchInlineSnapshot(`1024363760`);
});
