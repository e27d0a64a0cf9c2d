import { expect, test } from 'vitest';
import { ms } from '../engine/runs.ts';
import { pays, reported, triangle } from '../engine/small.ts';
import { command } from './command.ts';
import { scratchFolder } from './scratch.ts';

const { put } = scratchFolder();

test('a warning about some of many runs names the first seed that it applies to', async () => {
  const timeline = [pays(1000, 'east', 1), pays(1100, 'east', 1)];
  const plain = triangle({}, { duration: ms(2000), timeline });
  // Under some seeds the first payment is still open when the second is due.
  const access = { kind: 'uniform', min: ms(1), max: ms(100) } as const;
  const scenario = { ...plain, clients: plain.clients.map((client) => ({ ...client, access })) };
  const skips = Array.from({ length: 20 }, (_, seed) =>
    Boolean(reported(scenario, [], { seed }).report.skipped),
  );
  const from = skips.findIndex((skipped, seed) => seed > 0 && !skipped && skips[seed + 1]);
  const file = put('two-payments.json', scenario);
  const { stderr } = await command(['simulate', file, '--seed', String(from), '--runs', '2']);
  expect(stderr).toContain(`In 1 of the runs, first with seed ${from + 1}: Skipped 1 request`);
});
