import { expect, test } from 'vitest';
import { SECOND, runOf } from '../../engine/runs.ts';
import { createSimulation } from '../../../src/library.ts';
import { trainsScenario } from '../../../src/course/content/systems/trains/scenario.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';

const looks = (at: number) =>
  ({ kind: 'invoke', at, client: 'kabir', request: { kind: 'check', key: 'expected' } }) as const;

/** Returns the state of the client Kabir after each of his reads, at 15, 27 and 38 s. A partition starts at 20 s. */
function phonesUnder(strategy: string) {
  const cut = { kind: 'cut' as const, at: 20 * SECOND, fibres: ['dadar-andheri'] };
  const run = runOf({
    scenario: { ...trainsScenario, timeline: [cut] },
    settings: [{ path: 'strategy', value: strategy }],
    seed: 3,
    interventions: [15, 27, 38].map((at) => looks(at * SECOND)),
  });
  const simulation = createSimulation(run);
  return [16, 28, 39].map((at) => {
    simulation.runUntil(at * SECOND);
    return summarizeRun(simulation).phones.find(({ client }) => client === 'kabir')!;
  });
}

test('a client keeps its displayed value’s timestamp when a later read is refused as too stale', () => {
  const [before, during, dark] = phonesUnder('say-how-old');
  expect(before!.asOf! / SECOND).toBeCloseTo(15, 0);
  expect(during!.asOf! / SECOND).toBeCloseTo(20, 0);
  expect(dark).toMatchObject({
    asOf: during!.asOf,
    lastOperation: { outcome: 'failed', why: 'too-old' },
  });
});

test('without bounded staleness, a client’s displayed value has no as-of time', () => {
  for (const phone of phonesUnder('guess')) expect(phone).not.toHaveProperty('asOf');
});
