import { expect, test } from 'vitest';
import { totalsTable } from '../../../../src/playground/share/export/metrics.ts';
import { en as words } from '../../../../src/ui/text/en.ts';
import { en as metricsText } from '../../../../src/playground/inspect/metrics/text/en.ts';
import type { Intervention } from '../../../../src/library.ts';
import { summarizeRun } from '../../../../src/worker/run/summary.ts';
import { ISLAND, pay, runOf, SECOND, simulated } from '../../../engine/runs.ts';

function answeredRows(interventions: Intervention[]) {
  const run = runOf({ mode: 'cp', interventions });
  const simulation = simulated(run, 10 * SECOND);
  const summary = summarizeRun(simulation);
  const state = { scenario: simulation.scenario, run, mode: run.mode, summary };
  const rows = totalsTable({ words, metricsText, state }).filter(([name]) =>
    String(name).startsWith('answered.'),
  );
  return Object.fromEntries(rows.map(([name, answered, asked]) => [name, [answered, asked]]));
}

test('the exported availability has a row for each place, or for each side of a partition', () => {
  const payments = [pay(4 * SECOND, 'asha', 100), pay(5 * SECOND, 'ravi', 100)];
  expect(answeredRows(payments)).toEqual({
    'answered.nariman-point': [1, 1],
    'answered.andheri': [1, 1],
  });
  expect(answeredRows([{ kind: 'cut', at: 1.5 * SECOND, fibres: ISLAND }, ...payments])).toEqual({
    'answered.south': [0, 1],
    'answered.north': [1, 1],
  });
});
