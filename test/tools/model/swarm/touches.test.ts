/** Checks that dropping, delaying or duplicating single messages violates no property. */
import { expect, test, vi } from 'vitest';
import { NO_FAULT_WEIGHTS } from '../../../../src/engine/bugs/bug.ts';
import { generateSwarmRun } from '../../../../src/tools/model/swarm/draw.ts';
import { DEFAULT_PROFILE } from '../../../../src/engine/bugs/profile.ts';
import type { RandomRunProfile } from '../../../../src/engine/bugs/profile.ts';
import { checkSwarmSeed } from '../../../../src/tools/model/swarm/swarm.ts';
import { simulated } from '../../../engine/runs.ts';
import { sized } from '../../../tiers.ts';

vi.setConfig({ testTimeout: 3_000_000 });

const SEEDS = sized(6, 2000);
const MESSAGE_FAULTS: RandomRunProfile = { ...DEFAULT_PROFILE, touches: 200 };

test(`no correctness property is violated in ${SEEDS} random runs, each with 200 faults that target a single message`, () => {
  const caught = Array.from({ length: SEEDS }, (_, i) => checkSwarmSeed(i + 1, MESSAGE_FAULTS));
  expect(caught.flatMap((one) => (one ? [[one.seed, one.property]] : []))).toEqual([]);
  const simulation = simulated(generateSwarmRun(1, MESSAGE_FAULTS), 45_000_000);
  // More than 30 of the 200 faults must affect a message. `inVain` lists the faults that matched no message.
  expect(simulation.faults.messages?.inVain.length).toBeLessThan(170);
});

test.each([
  ['no-dedupe', 'exactly-once', { modes: ['cp'], raft: { bug: 'no-dedupe' } }],
  [
    'retry-without-dedupe',
    'changes-happen-once',
    { modes: ['ap', 'tunable'], dynamo: { bug: 'retry-without-dedupe' } },
  ],
] as const)(
  'with client retries off, random runs expose the deduplication bug %s only when message faults are injected',
  (_, promise, knobs) => {
    const profile: RandomRunProfile = {
      ...DEFAULT_PROFILE,
      ...knobs,
      weather: NO_FAULT_WEIGHTS,
      retries: 0,
      retryAfter: 0,
      changes: 0,
      switches: 0,
    };
    const found = (touches: number): boolean =>
      Array.from({ length: 5 }, (_, i) =>
        checkSwarmSeed(i + 1, { ...profile, touches }, promise),
      ).some((caught) => caught !== null);
    expect(found(200)).toBe(true);
    expect(found(0)).toBe(false);
  },
);
