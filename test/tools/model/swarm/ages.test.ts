import { expect, test, vi } from 'vitest';
import { DEFAULT_PROFILE } from '../../../../src/engine/bugs/profile.ts';
import type { RandomRunProfile } from '../../../../src/engine/bugs/profile.ts';
import { checkSwarmSeed } from '../../../../src/tools/model/swarm/swarm.ts';
import { sized } from '../../../tiers.ts';

const bug = vi.hoisted(() => ({ on: false }));
vi.mock(import('../../../../src/engine/protocol/dynamo/hinted-handoff.ts'), async (original) => {
  const real = await original();
  return {
    ...real,
    resendAllAfterRestart: (step) => (bug.on ? undefined : real.resendAllAfterRestart(step)),
  };
});

vi.setConfig({ testTimeout: 3_000_000 });

const SEEDS = sized(8, 1000);
const PLACES = 4;
const AGED: RandomRunProfile = {
  ...DEFAULT_PROFILE,
  modes: ['ap', 'tunable'],
  service: { read: 'ONE', write: 'ONE' },
  weather: { cut: 20, crash: 30, loss: 10 },
  disk: 8000,
  places: PLACES,
  dynamo: { n: PLACES, reportsStaleness: true },
};

const broken = (): (string | undefined)[] =>
  Array.from({ length: SEEDS }, (_, i) => checkSwarmSeed(i + 1, AGED))
    .filter((caught) => caught !== null)
    .map(({ property }) => property);

test(`no correctness property is violated in ${SEEDS} random Dynamo runs in which reads report their staleness`, () => {
  bug.on = false;
  expect(broken()).toEqual([]);
});

test('random runs detect the injected bug in which a restarted replica forgets its undelivered writes', () => {
  bug.on = true;
  expect(broken()).toContain('no-older-than-told');
});
