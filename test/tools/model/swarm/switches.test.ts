import { expect, test, vi } from 'vitest';
import { DEFAULT_PROFILE } from '../../../../src/engine/bugs/profile.ts';
import { checkSwarmSeed } from '../../../../src/tools/model/swarm/swarm.ts';
import { oneIn, sample, sized } from '../../../tiers.ts';

const injectedBug = vi.hoisted(() => ({ on: false }));
vi.mock(import('../../../../src/engine/protocol/raft/merging.ts'), async (original) => {
  const real = await original();
  return {
    ...real,
    createMergingStateMachine: (machine, deciders) => {
      const merging = real.createMergingStateMachine(machine, deciders);
      return {
        ...merging,
        apply(state, request, index, term) {
          const reply = merging.apply(state, request, index, term);
          if (!injectedBug.on || !real.isMergeRequest(request) || request.merge === 'open')
            return reply;
          for (const { key, value } of request.merge.versions) {
            const op = { f: 'write', key, data: value.data } as const;
            machine.apply(state.inner as never, { ...request, id: value.id, op }, index, term);
          }
          return reply;
        },
      };
    },
  };
});

vi.setConfig({ testTimeout: 3_000_000 });

const SEEDS = sized(40, 2000);
const ALL = Array.from({ length: SEEDS }, (_, i) => i);
const violatedProperty = (i: number): string | undefined =>
  checkSwarmSeed(i + 1, { ...DEFAULT_PROFILE, switches: 1 + (i % 3) })?.property;

const CLEAN = sample(ALL, oneIn(2));

test(`${CLEAN.length} random runs that switch consistency mode mid-run violate no correctness property`, () => {
  injectedBug.on = false;
  expect(CLEAN.flatMap((i) => violatedProperty(i) ?? [])).toEqual([]);
});

test('random runs with mode switches catch an injected bug in which a rejoining replica restores an old balance', () => {
  injectedBug.on = true;
  expect(ALL.some((i) => violatedProperty(i) === 'linearizable')).toBe(true);
});

test('replicas count as converged when a switch away from Raft gives one version different timestamps', () => {
  injectedBug.on = false;
  expect(checkSwarmSeed(3_613_875_854, DEFAULT_PROFILE)).toBeNull();
});
