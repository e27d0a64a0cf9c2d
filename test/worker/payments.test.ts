import { expect, test } from 'vitest';
import { SECOND } from '../engine/runs.ts';
import { ENGINE_REVISION, createSimulation } from '../../src/engine/index.ts';
import type { Run } from '../../src/engine/index.ts';
import { upi } from '../../src/engine/systems/upi/scenario.ts';
import { RunHost } from '../../src/worker/run/run-host.ts';
import { checkpointAt } from './opening-run.ts';

const ADDRESS = 'bank-mumbai:meera';

test('only the payment switch’s replicas display a payment list, not the bank’s', () => {
  const run: Run = {
    scenario: upi,
    settings: [],
    seed: 1,
    interventions: [
      {
        kind: 'invoke',
        at: SECOND,
        client: 'meera',
        act: {
          kind: 'change',
          key: ADDRESS,
          change: {
            kind: 'act',
            name: 'pay-to',
            fields: { to: 'bank-bengaluru:divya', amount: 300 },
          },
        },
      },
    ],
    engineRevision: ENGINE_REVISION,
  };
  const host = new RunHost(checkpointAt(run), { createSimulation, wallMs: () => 0 });
  host.work(50);
  const { slice } = host.frame(2 * SECOND, Infinity);
  const signs = slice?.signs ?? [];
  expect(signs.slice(0, 3).map((shown) => shown?.items.length)).toEqual([1, 1, 1]);
  expect(signs.slice(3).every((shown) => shown === null)).toBe(true);
});
