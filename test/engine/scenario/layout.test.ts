import { expect, test } from 'vitest';
import { syncComparedRun } from '../../../src/app/compare/sync-run.ts';
import { draftFromRun } from '../../../src/app/my-work/draft.ts';
import { resolveScenario, findFaultLayoutMismatch } from '../../../src/engine/internal.ts';
import { packRun } from '../../../src/formats/link/runs.ts';
import { command } from '../../cli/command.ts';
import { PLACES, onLayout } from '../layouts.ts';
import { ISLAND, SECOND, outage, resolved, runOf, simulated, valueOf } from '../runs.ts';

const at = 2 * SECOND;
const END = 5 * SECOND;
const cut = { kind: 'cut', at, fibres: ISLAND };
const crash = (host) => ({ kind: 'crash', at, host });
const hashOf = (run) => simulated(run, END).traceHash();
const set = (fields) => Object.entries(fields).map(([path, value]) => ({ path, value }));

test.each([5, '5', '2+2+1', ' 2 + 2 + 1 ', '2,2,1', [2, 2, 1]].map((value) => [value]))(
  '%j is two, two and one in India',
  (value) => {
    expect(resolved(onLayout(value, { scenario: 'india' })).services.main.hosts).toEqual([
      'mumbai-1',
      'mumbai-2',
      'delhi-1',
      'delhi-2',
      'bengaluru-1',
    ]);
  },
);

test.each([
  0,
  10,
  -1,
  2.5,
  '',
  'four',
  true,
  '2+2',
  '4+0+0+0+0',
  '0+0+0+0+0',
  '2+2+2+2+2',
  '1++1+1+1',
])('%j is no layout of Mumbai', (value) => {
  expect(resolveScenario(onLayout(value))).toMatchObject({ problem: { kind: 'bad-layout' } });
});

test('the command names the places and limits of a bad layout, and warns of a lowered quorum', async () => {
  const bad = await command(['simulate', 'india', '--set', 'replicas=4+4']);
  expect(bad.code).toBe(2);
  expect(bad.stderr).toContain('mumbai+delhi+bengaluru: 0 to 3 in a place, 1 to 9 in all');
  const lowered = await command(
    'simulate mumbai --until 1s --mode tunable --set services.main.write=4 --set replicas=2'.split(
      ' ',
    ),
  );
  expect(lowered.stderr).toContain('services.main.write is lowered to 2');
});

test.each([
  ['mumbai', 5],
  ['india', '3+3+3'],
])('the usual layout of %s, spelled out, is the same run', (scenario, value) => {
  const run = { scenario, mode: 'ap' };
  expect(hashOf(onLayout(value, run))).toBe(hashOf(onLayout(null, run)));
});

test('a layout clears an N that was set before it, and keeps one set after it', () => {
  const N = 'services.main.dynamo.n';
  const nOf = (fields) =>
    resolved(runOf({ mode: 'ap', settings: set(fields) })).services.main.dynamo?.n;
  expect([nOf({ [N]: 2, replicas: 4 }), nOf({ replicas: 4, [N]: 2 })]).toEqual([undefined, 2]);
});

test('clients without a replica route around a cut and back, but not around a crash', () => {
  const askedFromWorli = (...interventions) => {
    const { history, scenario } = simulated(onLayout('1+0+1+0+0', { interventions }), END);
    return scenario.hosts[history.findLast(({ place }) => place === 1).replica].id;
  };
  expect(askedFromWorli(crash('bkc'))).toBe('bkc');
  expect(askedFromWorli(cut)).toBe('nariman-point');
  expect(askedFromWorli(cut, { ...cut, kind: 'heal', at: at + 1 })).toBe('bkc');
});

test('a fault on an absent machine is not played, and a link refers to it alike in every layout', () => {
  const interventions = [crash('vashi'), crash('andheri-2')];
  expect(hashOf(onLayout(4, { interventions }))).toBe(hashOf(onLayout(4)));
  for (const layout of [null, 1, 4, 9])
    expect(valueOf(packRun(onLayout(layout, { interventions }))).interventions).toEqual([
      3,
      at,
      4,
      3,
      0,
      11,
    ]);
  expect(resolveScenario(onLayout(4, { interventions: [crash('thane')] })).ok).toBe(false);
});

test('a layout saved as a scenario is the same run', () => {
  const run = onLayout(1, { interventions: [cut, crash('vashi')] });
  expect(hashOf(runOf({ scenario: draftFromRun(run) }))).toBe(hashOf(run));
});

const blocked = {
  kind: 'block',
  at,
  pairs: PLACES.mumbai.flatMap((to) => (to === 'worli' ? [] : [['worli', to]])),
};

test.each([
  ['lacks the crashed replica', 4, [crash('vashi')], { why: 'lacks', host: 'vashi' }],
  ['lacks a replica that was restarted earlier', 4, [...outage('vashi', 1, 2), cut], null],
  ['lacks the blocked sender', 1, [blocked], { why: 'lacks', host: 'worli' }],
  ['lacks one of the blocked receivers', 4, [blocked], null],
  ['adds a receiver that is not blocked', 6, [blocked], { why: 'adds', host: 'nariman-point-2' }],
])('the fault that a layout escapes if it %s', (_, layout, interventions, escaped) => {
  const run = onLayout(layout, { interventions });
  expect(
    findFaultLayoutMismatch({ played: run, scenario: resolved(run), now: END }, at, PLACES.mumbai),
  ).toEqual(escaped);
});

test('a compared run follows a change of layout only if it shared the layout', () => {
  const after = (own) => syncComparedRun(onLayout(own), onLayout(null), onLayout(4));
  expect([after(null), after(2)]).toEqual([onLayout(4), onLayout(2)]);
});
