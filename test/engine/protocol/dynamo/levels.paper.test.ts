// @everyday
/** Checks Cassandra's documented consistency levels ("Tunable consistency") against a naive counting oracle. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dynamoConfig } from '../../../../src/engine/protocol/dynamo/config.ts';
import {
  pickMinimalQuorum,
  quorumRequirementFor,
  findQuorumShortfall,
} from '../../../../src/engine/protocol/dynamo/levels.ts';
import type { ConsistencyLevel } from '../../../../src/engine/protocol/dynamo/levels.ts';
import { writePlacementOf as placedOf } from '../../../../src/engine/protocol/dynamo/placement.ts';
import { preferenceListForConfig } from '../../../../src/engine/protocol/dynamo/quorum-math.ts';
import { Cluster, groups, read, SECOND, write } from '../../../trace/dynamo/cluster.ts';
import { forAll } from '../../../for-all.ts';
import { LEVELS } from '../../analysis/quorum-prediction-runs.ts';

/** The oracle: true if the replicas that answered satisfy the level's documented definition. */
function isEnough(
  level: (typeof LEVELS)[number] | number,
  regions: readonly string[],
  answered: readonly number[],
): boolean {
  const perRegion = new Map<string, { of: number; have: number }>();
  for (const [replica, region] of regions.entries()) {
    const count = perRegion.get(region) ?? { of: 0, have: 0 };
    count.of += 1;
    if (answered.includes(replica)) count.have += 1;
    perRegion.set(region, count);
  }
  const local = perRegion.get(regions[0]!)!;
  const isMajority = ({ of, have }: { of: number; have: number }): boolean =>
    have >= Math.floor(of / 2) + 1;
  switch (level) {
    case 'ONE':
      return answered.length >= 1;
    case 'TWO':
      return answered.length >= 2;
    case 'THREE':
      return answered.length >= 3;
    case 'QUORUM':
      return isMajority({ of: regions.length, have: answered.length });
    case 'ALL':
      return answered.length === regions.length;
    case 'LOCAL_ONE':
      return local.have >= 1;
    case 'LOCAL_QUORUM':
      return isMajority(local);
    case 'EACH_QUORUM':
      return [...perRegion.values()].every(isMajority);
    default:
      return answered.length >= level;
  }
}

const placed = fc
  .array(fc.constantFrom('delhi', 'mumbai', 'bengaluru', 'pune'), { minLength: 1, maxLength: 9 })
  .chain((regions) =>
    fc.tuple(fc.constant(regions), fc.subarray(regions.map((_, replica) => replica))),
  );
const anyLevel = fc.oneof(fc.constantFrom(...LEVELS), fc.integer({ min: 1, max: 9 }));

test('every consistency level is satisfied exactly when Cassandra’s definition says so, for any number of datacentres', async () => {
  await forAll(1000, placed, anyLevel, ([regions, answered], level) => {
    const owners = regions.map((_, replica) => replica);
    const regionOf = (replica: number): string => regions[replica]!;
    const required = quorumRequirementFor(level, owners, regionOf, regions[0]!);
    const enough = findQuorumShortfall(required, answered, regionOf) === null;
    expect(enough).toBe(isEnough(level, regions, answered));
  });
});

test('a read contacts only as many replicas as its consistency level needs', async () => {
  await forAll(1000, placed, anyLevel, ([regions, live], level) => {
    const owners = regions.map((_, replica) => replica);
    const regionOf = (replica: number): string => regions[replica]!;
    const required = quorumRequirementFor(level, owners, regionOf, regions[0]!);
    if (findQuorumShortfall(required, live, regionOf) !== null) return;
    const asked = pickMinimalQuorum(required, live, regionOf);
    expect(isEnough(level, regions, asked)).toBe(true);
    for (const one of asked) {
      const rest = asked.filter((replica) => replica !== one);
      expect(isEnough(level, regions, rest)).toBe(false);
    }
  });
});

test('QUORUM needs a majority of all replicas, and LOCAL_QUORUM a majority of the local datacentre’s replicas', () => {
  const regionOf = (replica: number): string => (replica < 3 ? 'mumbai' : 'delhi');
  const owners = [0, 1, 2, 3, 4, 5];
  const need = (level: ConsistencyLevel): number =>
    quorumRequirementFor(level, owners, regionOf, 'mumbai').reduce(
      (sum, share) => sum + share.requiredCount,
      0,
    );
  expect(LEVELS.map((level) => [level, need(level)])).toEqual([
    ['ONE', 1],
    ['TWO', 2],
    ['THREE', 3],
    ['QUORUM', 4],
    ['ALL', 6],
    ['LOCAL_ONE', 1],
    ['LOCAL_QUORUM', 2],
    ['EACH_QUORUM', 4],
  ]);
});

const OTHER_CITY_CUT_OFF = groups([0, 1, 2], [3, 4, 5]);

test.each([
  ['ONE', 'ok'],
  ['TWO', 'ok'],
  ['THREE', 'ok'],
  ['LOCAL_ONE', 'ok'],
  ['LOCAL_QUORUM', 'ok'],
  ['QUORUM', 'failed'],
  ['EACH_QUORUM', 'failed'],
  ['ALL', 'failed'],
] as const)(
  'with two datacentres partitioned, a request succeeds only if its consistency level can be met locally (%s: %s)',
  (level, outcome) => {
    const regions = ['mumbai', 'mumbai', 'mumbai', 'delhi', 'delhi', 'delhi'];
    const nodes = new Cluster(6, { read: level, write: level, regions });
    nodes.run(SECOND, OTHER_CITY_CUT_OFF);
    const ids = [nodes.invoke(0, write(500)), nodes.invoke(1, read())];
    nodes.run(SECOND, OTHER_CITY_CUT_OFF);
    expect(ids.map((id) => nodes.replies.get(id)?.outcome)).toEqual([outcome, outcome]);
  },
);

test('a QUORUM write that reaches only half of the replicas reports how many it reached and how many it needed', () => {
  const nodes = new Cluster(6, { regions: ['a', 'a', 'a', 'b', 'b', 'b'] });
  nodes.run(SECOND, OTHER_CITY_CUT_OFF);
  const id = nodes.invoke(0, write(500));
  expect(nodes.replies.get(id)?.gathered).toEqual({ have: 3, of: 6, need: 4 });
});

test('LOCAL_QUORUM counts only the coordinator’s datacentre, so it works on both sides of a partition', () => {
  const nodes = new Cluster(6, {
    read: 'LOCAL_QUORUM',
    write: 'LOCAL_QUORUM',
    regions: ['a', 'a', 'a', 'b', 'b', 'b'],
  });
  nodes.run(SECOND, OTHER_CITY_CUT_OFF);
  const ids = [nodes.invoke(0, write(500)), nodes.invoke(3, write(400))];
  nodes.run(SECOND / 10, OTHER_CITY_CUT_OFF);
  expect(ids.map((id) => nodes.replies.get(id)?.outcome)).toEqual(['ok', 'ok']);
});

const ALTERNATING = ['a', 'b', 'a', 'b', 'a', 'b'];
const inCityOf = (replica: number): number[] => (replica % 2 === 0 ? [0, 2, 4] : [1, 3, 5]);

test('a read asks the replicas in its coordinator’s datacentre first', () => {
  const nodes = new Cluster(6, { read: 'THREE', regions: ALTERNATING });
  for (const replica of [0, 1, 2, 3, 4, 5]) {
    nodes.invoke(replica, read());
    const { asked } = nodes.notesOf('coordinated').at(-1)!;
    expect(asked.toSorted((a, b) => a - b)).toEqual(inCityOf(replica));
  }
});

test('a sloppy quorum picks a fallback replica in the same datacentre as the unavailable replica', () => {
  const settings = { regions: ALTERNATING, perRegion: 1, quorum: 'sloppy' } as const;
  const config = dynamoConfig([0, 1, 2, 3, 4, 5], settings);
  for (const key of ['wallet', 'bonus', 'rent']) {
    const walk = preferenceListForConfig(config, key);
    const { targets } = placedOf(walk, config, (replica) => walk.fallbacks.includes(replica));
    expect(targets).toHaveLength(2);
    for (const { replica, owner } of targets) expect(inCityOf(owner)).toContain(replica);
  }
});
