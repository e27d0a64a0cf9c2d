import { expect, test } from 'vitest';
import type { Intervention } from '../../../../src/library.ts';
import { merging } from '../../../../src/content/systems/merging/scenario.ts';
import { answeredRows } from '../../../../src/wording/counts.ts';
import { takeSummary } from '../../../../src/worker/run/summary.ts';
import { en } from '../../../../src/i18n/en.ts';
import { ISLAND, pay, runOf, SECOND, simulated } from '../../../engine/runs.ts';

const CUT: Intervention = { kind: 'cut', at: 1.5 * SECOND, fibres: ISLAND };
const ROAMING: Intervention[] = [
  pay(2 * SECOND, 'asha', 100),
  { kind: 'move', at: 3.5 * SECOND, client: 'asha', host: 'vashi' },
  pay(4 * SECOND, 'asha', 10),
  pay(5.5 * SECOND, 'asha', 10),
  { kind: 'move', at: 7 * SECOND, client: 'asha', host: 'nariman-point' },
  pay(7.5 * SECOND, 'asha', 10),
];

function rowsOf(interventions: Intervention[]): [string, number, number][] {
  const run = runOf({ mode: 'cp', interventions });
  const simulation = simulated(run, 10 * SECOND);
  const { scenario } = simulation;
  return answeredRows(en, { scenario, summary: takeSummary(simulation, scenario) }).map(
    ({ name, answered, finishedCount }) => [name, answered, finishedCount],
  );
}

test('if a client moves during a partition, the availability table counts each request on the side it was sent from', () => {
  expect(rowsOf([CUT, ...ROAMING])).toEqual([
    ['South', 0, 2],
    ['North', 2, 2],
  ]);
});

test('the availability table lists a client’s new site as soon as it moves, before it sends a request there', () => {
  const carried = { kind: 'move', at: 2 * SECOND, client: 'asha', host: 'vashi' } as const;
  expect(rowsOf([carried])).toEqual([
    ['Vashi', 0, 0],
    ['Andheri', 0, 0],
  ]);
  expect(rowsOf([pay(1.5 * SECOND, 'asha', 10), { ...carried, at: 3 * SECOND }])).toEqual([
    ['Vashi', 0, 0],
    ['Andheri', 0, 0],
    ['Churchgate', 1, 1],
  ]);
});

test('without a partition, the availability table counts each operation at the site where it was invoked', () => {
  expect(rowsOf(ROAMING)).toEqual([
    ['Churchgate', 2, 2],
    ['Andheri', 0, 0],
    ['Vashi', 2, 2],
  ]);
});

test('the availability table counts a client without a local replica on the partition side that serves its requests', () => {
  const apart = merging.cuts[0]!.fibres;
  const looks = (client: string): Intervention => ({
    kind: 'invoke',
    at: 2 * SECOND,
    client,
    request: { kind: 'check', key: 'list' },
  });
  const scenario = {
    ...merging,
    timeline: [],
    clients: merging.clients.filter(({ workload }) => !workload),
    shown: { service: 'shared', key: 'list' },
  };
  const interventions = [{ kind: 'cut', at: SECOND, fibres: apart } as const];
  const run = runOf({ interventions: [...interventions, looks('meera'), looks('lata')] });
  const simulation = simulated({ ...run, scenario }, 4 * SECOND);
  const rows = answeredRows(en, { scenario, summary: takeSummary(simulation) });
  expect(Object.fromEntries(rows.map(({ name, finishedCount }) => [name, finishedCount]))).toEqual({
    Mumbai: 2,
    Delhi: 0,
    Bengaluru: 0,
  });
});
