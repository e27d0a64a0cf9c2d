import { expect, test } from 'vitest';
import { createSimulation } from '../../../../src/library.ts';
import { casesOf } from '../../../../src/engine/reading/cases.ts';
import { evaluate } from '../../../../src/engine/reading/evaluate.ts';
import { MIGRATION } from '../../../../src/content/systems/migration/index.ts';
import { runOf } from '../../../../src/engine/systems/runs.ts';

test('in a dual-write migration, the total of the lost payments equals the difference between the two databases', () => {
  const run = runOf(MIGRATION, { variant: 'cut-before', strategy: 'dual-writes' }, 1);
  const stop = { path: 'clients.customer-*.workload.end', value: 15_000_000 };
  const simulation = createSimulation({ ...run, settings: [...run.settings, stop] });
  simulation.runUntil(18_000_000);
  const stored = (service: string) => evaluate({ measure: 'stored', service }, simulation).value!;

  const [lost] = casesOf(MIGRATION.readings['lost']!, simulation);
  expect(lost!.count).toBeGreaterThan(250);
  expect(lost!.amount).toBe(stored('new') - stored('old'));
  for (const { key, operations, amount } of lost!.listedCases) {
    expect(operations).toMatchObject([
      { client: key.replace('wallet', 'customer'), outcome: 'ok', amount },
    ]);
  }
});
