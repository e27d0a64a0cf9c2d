/** Tests the Paxos levels SERIAL and LOCAL_SERIAL in full runs: validation, partitions and mode switches. */
import { expect, test } from 'vitest';
import {
  createSimulation,
  quorumAnalysisOf,
  resolveScenario,
} from '../../../../src/engine/internal.ts';
import type { Intervention, Run } from '../../../../src/engine/internal.ts';
import { checkRunReferences } from '../../../../src/engine/scenario/references/check.ts';
import { ISLAND, check, ms, pay, runOf, simulated, switchTo } from '../../runs.ts';

function serialRun(
  fields: Record<string, string | number | boolean> = {},
  ...interventions: Intervention[]
): Run {
  const settings = Object.entries({ read: 'SERIAL', write: 'SERIAL', ...fields }).map(
    ([field, value]) => ({ path: `services.main.${field}`, value }),
  );
  const patient = ['asha', 'ravi'].map((id) => ({
    path: `clients.${id}.deadline`,
    value: ms(2000),
  }));
  return runOf({ mode: 'tunable', settings: [...settings, ...patient], interventions });
}

const played = (run: Run) => simulated(run, ms(8000));
const outcomes = (run: Run) => played(run).history.map(({ outcome }) => outcome);

test.each([
  [{ write: 2 }, 'serial-mixed'],
  [{ read: 'LOCAL_SERIAL' }, 'serial-mixed'],
  [{ quorum: 'sloppy' }, 'serial-sloppy'],
  [{ 'dynamo.reportsStaleness': true }, 'serial-age'],
  [{ 'dynamo.maxAge': ms(1000) }, 'serial-age'],
])(
  'validation rejects a setting that conflicts with the SERIAL consistency level: %j (error: %s)',
  (fields, how) => {
    expect(resolveScenario(serialRun(fields))).toMatchObject({ problem: { parameters: { how } } });
  },
);

test.each([
  ['QUORUM', undefined],
  ['ONE', 600],
])('beside conditional writes, a read at %s keeps its own level', (read, inMinority) => {
  const run = serialRun(
    { read },
    { kind: 'cut', at: ms(500), fibres: ISLAND },
    pay(ms(2000), 'ravi', 100),
    check(ms(3000), 'ravi'),
    check(ms(4000), 'asha'),
  );
  const [payment, north, south] = played(run).history;
  expect([payment!.outcome, north!.seen?.data, south!.seen?.data]).toEqual(['ok', 500, inMinority]);
  expect(north!.finishedAt - north!.invokedAt).toBeLessThan(ms(60));
});

test('validation rejects SERIAL for a CRDT key', () => {
  const run = serialRun();
  const { scenario } = createSimulation(run);
  const main = {
    ...scenario.services['main']!,
    keys: { wallet: { kind: 'counter', join: 'merge' } },
  } as const;
  const resolved = resolveScenario({ ...run, scenario: { ...scenario, services: { main } } });
  expect(resolved).toMatchObject({ problem: { parameters: { how: 'serial-merging' } } });
});

test('validation rejects a mid-run switch to a mode that uses the SERIAL consistency level', () => {
  const run = serialRun({}, switchTo('ap', ms(1000)), switchTo('tunable', ms(2000)));
  const { scenario } = createSimulation(serialRun());
  expect(checkRunReferences(run, scenario)?.problem).toMatchObject({
    path: 'interventions.1.mode',
    parameters: { how: 'serial-switch' },
  });
});

test.each(['ap', 'cp'] as const)(
  'no matter when a switch to mode %s interrupts a SERIAL payment, the payment is debited at most once',
  (mode) => {
    for (let after = 0; after <= 200; after += 20) {
      const simulation = played(
        serialRun({}, pay(ms(2000), 'asha', 100), switchTo(mode, ms(2000 + after))),
      );
      const balances = new Set(
        simulation.replicas.map(({ slot }) => simulation.held(slot, 'wallet')!.data),
      );
      const isPaid = simulation.history[0]!.outcome === 'ok';
      expect(isPaid ? [[500]] : [[500], [600]]).toContainEqual([...balances]);
    }
  },
);

test.each(['tunable', 'ap'] as const)(
  'in mode %s, SERIAL declines one of two concurrent payments that together overdraw, while QUORUM accepts both',
  (mode) => {
    const both = [pay(ms(2000), 'asha', 400), pay(ms(2000), 'ravi', 400)];
    expect(new Set(outcomes({ ...serialRun({}, ...both), mode }))).toEqual(
      new Set(['declined', 'ok']),
    );
    expect(outcomes(serialRun({ read: 'QUORUM', write: 'QUORUM' }, ...both))).toEqual(['ok', 'ok']);
  },
);

test('under SERIAL only the majority side of a partition answers, as the quorum analysis predicts', () => {
  const cut: Intervention = { kind: 'cut', at: ms(1000), fibres: ISLAND };
  const run = serialRun({}, cut, pay(ms(3000), 'asha', 100), pay(ms(3500), 'ravi', 100));
  expect(outcomes(run)).toEqual(['failed', 'ok']);
  const { cuts } = quorumAnalysisOf(createSimulation(run).scenario, 'main', 'wallet');
  expect(cuts.find(({ id }) => id === 'island-city')!.sides).toMatchObject([
    { replicaCount: 2, parts: [{ powers: { read: false, write: false } }] },
    { replicaCount: 3, parts: [{ powers: { read: true, write: true } }] },
  ]);
});
