import { expect, test, vi } from 'vitest';
import { DEFAULT_PROFILE } from '../../../../src/engine/bugs/profile.ts';
import type { RandomRunProfile } from '../../../../src/engine/bugs/profile.ts';
import { checkSwarmSeed } from '../../../../src/tools/model/swarm/swarm.ts';
import { sized } from '../../../tiers.ts';

const operator = vi.hoisted(() => ({ ignored: false }));
vi.mock(import('../../../../src/engine/protocol/raft/membership.ts'), async (original) => {
  const real = await original();
  return {
    ...real,
    advanceMembershipChange: (...given) => {
      if (!operator.ignored) real.advanceMembershipChange(...given);
    },
  };
});

vi.setConfig({ testTimeout: 3_000_000 });

const SEEDS = sized(10, 1000);
const PROFILE: RandomRunProfile = { ...DEFAULT_PROFILE, modes: ['cp'], changes: 2_000_000 };
const broken = (weather: RandomRunProfile['weather']): number[] =>
  Array.from({ length: SEEDS }, (_, i) => i + 1).filter((seed) =>
    checkSwarmSeed(seed, { ...PROFILE, weather }, 'members-change'),
  );

test('in random Raft runs, the last requested membership change eventually completes', () => {
  operator.ignored = false;
  expect(broken({})).toEqual([]);
  expect(broken({ crash: 0, pause: 0 })).toEqual([]);
});

test('the membership check detects a faulty Raft that ignores membership changes', () => {
  operator.ignored = true;
  expect(broken({ crash: 0, pause: 0 }).length).toBeGreaterThan(0);
});
