/** Checks Dynamo's quorum arithmetic against brute force and against simulated replicas. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  quorumRequirementFor,
  findQuorumShortfall,
} from '../../../../src/engine/protocol/dynamo/levels.ts';
import type {
  ConsistencyLevel,
  QuorumRequirement,
} from '../../../../src/engine/protocol/dynamo/levels.ts';
import {
  minQuorumOverlap,
  leastOverlappingQuorums,
  readWriteAbilityOf,
  preferenceListForConfig,
} from '../../../../src/engine/protocol/dynamo/quorum-math.ts';
import { LEVELS, allSettings } from '../../analysis/quorum-prediction-runs.ts';
import { Cluster, groups, read, SECOND, write } from '../../../trace/dynamo/cluster.ts';
import { forAll } from '../../../for-all.ts';

/** All smallest replica sets that satisfy the requirement. */
function choices(required: QuorumRequirement, regions: readonly string[]): number[][] {
  const regionOf = (replica: number): string => regions[replica]!;
  const all = Array.from({ length: 2 ** regions.length }, (_, bits) =>
    regions.flatMap((_region, replica) => ((bits >> replica) & 1 ? [replica] : [])),
  );
  const enough = all.filter((some) => findQuorumShortfall(required, some, regionOf) === null);
  const least = Math.min(...enough.map((some) => some.length));
  return enough.filter((some) => some.length === least);
}

const shared = (a: readonly number[], b: readonly number[]): number =>
  a.filter((replica) => b.includes(replica)).length;

const anyPlaces = fc.array(fc.constantFrom('delhi', 'mumbai', 'bengaluru'), {
  minLength: 1,
  maxLength: 6,
});
const anyLevel = fc.oneof(fc.constantFrom(...LEVELS), fc.integer({ min: 1, max: 6 }));

test('the computed minimum overlap of read and write quorums matches brute force', async () => {
  await forAll(
    1000,
    anyPlaces,
    anyLevel,
    anyLevel,
    fc.nat(),
    fc.nat(),
    (regions, w, r, at, at2) => {
      const owners = regions.map((_, replica) => replica);
      const regionOf = (replica: number): string => regions[replica]!;
      const asked = (level: ConsistencyLevel, local: number): QuorumRequirement =>
        quorumRequirementFor(level, owners, regionOf, regions[local % regions.length]!);
      const waits = asked(w, at);
      const asks = asked(r, at2);
      const possible = (required: QuorumRequirement): boolean =>
        findQuorumShortfall(required, owners, regionOf) === null;
      if (!possible(waits) || !possible(asks)) return;
      const oracle = Math.min(
        ...choices(waits, regions).flatMap((some) =>
          choices(asks, regions).map((others) => shared(some, others)),
        ),
      );
      expect(minQuorumOverlap(waits, asks, owners.length)).toBe(oracle);
      const shown = leastOverlappingQuorums(waits, asks, owners, regionOf);
      expect(shared(shown.write, shown.read)).toBe(oracle);
      for (const [required, cover] of [
        [waits, shown.write],
        [asks, shown.read],
      ] as const) {
        expect(findQuorumShortfall(required, cover, regionOf)).toBeNull();
        expect(new Set(cover).size).toBe(
          required.reduce((sum, { requiredCount }) => sum + requiredCount, 0),
        );
      }
    },
  );
});

/**
 * Each row gives a title, the number of replicas, and the number `n` that store each key. In every case, the partition
 * separates replicas 0 and 1 from the rest.
 */
describe.each([
  ['N = 3 on 3 replicas', 3, 3],
  ['N = 5 on 5 replicas', 5, 5],
  ['N = 3 on 5 replicas', 5, 3],
])('Dynamo with %s, during a partition', (_, replicas, n) => {
  test('reads and writes succeed on exactly those sides that the quorum arithmetic predicts', () => {
    const members = Array.from({ length: replicas }, (_replica, replica) => replica);
    const sides = [members.slice(0, 2), members.slice(2)];
    const joined = groups(...sides);
    for (const setting of allSettings(n)) {
      const nodes = new Cluster(replicas, { ...setting, n, regions: members.map(() => 'mumbai') });
      nodes.run(SECOND / 2, joined);
      const walk = preferenceListForConfig(nodes.config, 'wallet');
      for (const side of sides) {
        const powers = readWriteAbilityOf(nodes.config, walk, side[0]!, (each) =>
          side.includes(each),
        );
        const asked = nodes.invoke(side[0]!, read());
        const written = nodes.invoke(side[0]!, write(500));
        nodes.run(SECOND / 10, joined);
        const outcome = (can: boolean): string => (can ? 'ok' : 'failed');
        expect([nodes.replies.get(asked)?.outcome, nodes.replies.get(written)?.outcome]).toEqual([
          outcome(powers.read),
          outcome(powers.write),
        ]);
      }
    }
  });
});
