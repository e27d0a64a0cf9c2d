import { expect, test } from 'vitest';
import { createSimulation } from '../../../../../src/library.ts';
import { readingCasesOf } from '../../../../../src/engine/reading/cases.ts';
import { evaluateReading } from '../../../../../src/engine/reading/evaluate.ts';
import { MIGRATION_SYSTEM } from '../../../../../src/course/content/systems/migration/index.ts';
import { withRecordedIntent } from '../../../../../src/engine/simulation/record-meaning.ts';
import { runOfSystem } from '../../../../../src/engine/systems/runs.ts';
import { SECOND, simulated } from '../../../../engine/runs.ts';

test('in a dual-write migration, the total of the lost payments equals the difference between the two databases', () => {
  const run = runOfSystem(MIGRATION_SYSTEM, { variant: 'cut-before', strategy: 'dual-writes' }, 1);
  const stop = { path: 'clients.customer-*.workload.end', value: 15_000_000 };
  const simulation = createSimulation({ ...run, settings: [...run.settings, stop] });
  simulation.runUntil(18_000_000);
  const stored = (service: string) =>
    evaluateReading({ measure: 'stored', service }, simulation).value!;

  const [lost] = readingCasesOf(MIGRATION_SYSTEM.readings['lost']!, simulation);
  expect(lost!.count).toBeGreaterThan(250);
  expect(lost!.amount).toBe(stored('new') - stored('old'));
  for (const { key, operations, amount } of lost!.listedCases) {
    expect(operations).toMatchObject([
      { client: key.replace('wallet', 'customer'), outcome: 'ok', amount },
    ]);
  }
});

test.each([
  ['dual-writes', 'app', 3 * SECOND],
  // Hyderabad leads by then. Under stop and copy it must not.
  ['log-shipping', 'wallets', 17 * SECOND],
])('a cut that is made under %s is the same cut under stop and copy', (strategy, service, at) => {
  const cut = { kind: 'cut', at, fibres: ['bengaluru-chennai'] } as const;
  const seen = simulated(runOfSystem(MIGRATION_SYSTEM, { strategy }, 1), at - 1);
  const made = withRecordedIntent(seen, cut, { service, isStepping: false });
  const other = runOfSystem(MIGRATION_SYSTEM, { strategy: 'stop-and-copy' }, 1);
  const [replayed, plain] = [made, cut].map((one) =>
    simulated({ ...other, interventions: [one] }, at + SECOND),
  );
  expect(replayed!.traceHash()).toBe(plain!.traceHash());
  expect(replayed!.resolution.hits).toEqual([]);
});
