import { expect, test } from 'vitest';
import { ENGINE_REVISION, builtIn, createSimulation } from '../../src/engine/index.ts';
import type { Run, Scenario } from '../../src/engine/index.ts';
import { takeSlice } from '../../src/worker/run/slice.ts';

const mumbai = builtIn('mumbai')!;
const scenario: Scenario = {
  ...mumbai,
  name: 'two-banks',
  services: {
    ...mumbai.services,
    savings: { ...Object.values(mumbai.services)[0]!, initial: { nest: 900 } },
  },
  clients: [
    ...mumbai.clients,
    { ...mumbai.clients[0]!, id: 'zoya', service: 'savings', key: 'nest' },
  ],
};

test('a client of a second wallet service gets a phone and its operations are listed', () => {
  const pay = { kind: 'change', key: 'nest', change: { kind: 'pay', amount: 200 } } as const;
  const run: Run = {
    scenario,
    settings: [],
    seed: 7,
    interventions: [{ kind: 'invoke', at: 1_500_000, client: 'zoya', act: pay }],
    engineRevision: ENGINE_REVISION,
  };
  const simulation = createSimulation(run);
  simulation.runUntil(3_000_000);
  const { phones, operations } = takeSlice(simulation, run);
  expect(phones.map(({ client }) => client)).toEqual(['asha', 'ravi', 'zoya']);
  expect(phones.at(-1)).toMatchObject({ key: 'nest', balance: 700 });
  expect(operations).toMatchObject([{ service: 'savings', outcome: 'ok' }]);
});
