import { expect, test } from 'vitest';
import { SECOND } from '../engine/runs.ts';
import { createSimulation } from '../../src/engine/index.ts';
import { ENGINE_REVISION } from '../../src/engine/index.ts';
import type { Run } from '../../src/engine/index.ts';
import { trains } from '../../src/engine/systems/trains/scenario.ts';
import { takeSlice } from '../../src/worker/run/slice.ts';

const looks = (at: number) =>
  ({ kind: 'invoke', at, client: 'kabir', act: { kind: 'check', key: 'expected' } }) as const;

/** The state of the client Kabir after reads at 15, 27 and 38 s. His side is partitioned from 20 s on. */
function phonesUnder(strategy: string) {
  const run: Run = {
    scenario: {
      ...trains,
      timeline: [{ kind: 'cut', at: 20 * SECOND, fibres: ['dadar-andheri'] }],
    },
    settings: [{ path: 'strategy', value: strategy }],
    seed: 3,
    interventions: [15, 27, 38].map((at) => looks(at * SECOND)),
    engineRevision: ENGINE_REVISION,
  };
  const simulation = createSimulation(run);
  return [16, 28, 39].map((at) => {
    simulation.runUntil(at * SECOND);
    return takeSlice(simulation, run).phones.find(({ client }) => client === 'kabir')!;
  });
}

test('under bounded staleness, a failed read does not change the time as of which a client’s value was current', () => {
  const [before, during, dark] = phonesUnder('say-how-old');
  expect(before!.asOf! / SECOND).toBeCloseTo(15, 0);
  expect(during!.asOf! / SECOND).toBeCloseTo(20, 0);
  expect(dark).toMatchObject({ asOf: during!.asOf, last: { outcome: 'failed', why: 'too-old' } });
});

test('without bounded staleness, a client’s value has no as-of time', () => {
  for (const phone of phonesUnder('guess')) expect(phone).not.toHaveProperty('asOf');
});
