import { expect, test } from 'vitest';
import {
  parseScenario,
  resolveScenario,
  scenarioProblems,
  scenarioAsSaved,
} from '../../../src/engine/internal.ts';
import type { Run, Setting } from '../../../src/engine/internal.ts';
import { mergingScenario } from '../../../src/course/content/systems/merging/scenario.ts';
import { trainsScenario } from '../../../src/course/content/systems/trains/scenario.ts';
import { decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import { resolved, runOf } from '../runs.ts';

const choose = (value: string): Setting => ({ path: 'strategy', value });
const OLD = 'services.boards.dynamo.maxAge';

const runWith = (settings: Setting[], more: Partial<Run> = {}): Run =>
  runOf({ scenario: trainsScenario, seed: 1, settings, ...more });

function boardsOf(settings: Setting[], more?: Partial<Run>) {
  const { mode, dynamo } = resolved(runWith(settings, more)).services['boards']!;
  return { mode, dynamo };
}

test('if a run’s settings select several strategies (named presets of settings), only the last one applies', () => {
  const dynamo = { reportsStaleness: true, maxAge: 10_000_000 };
  expect(boardsOf([choose('wait')])).toEqual({ mode: 'cp' });
  expect(boardsOf([choose('wait'), choose('say-how-old')])).toEqual({ mode: 'ap', dynamo });
  expect(boardsOf([choose('say-how-old'), choose('guess')])).toEqual({ mode: 'ap' });
});

test('a run’s own mode and settings override those of its preset', () => {
  expect(boardsOf([choose('guess')], { mode: 'tunable' }).mode).toBe('tunable');
  const dynamo = { reportsStaleness: true, maxAge: 5_000_000 };
  const own = { path: OLD, value: 5_000_000 };
  expect(boardsOf([own, choose('say-how-old')])).toEqual({ mode: 'ap', dynamo });
  // The `asShipped` option fills in the real systems' default settings. It must not override the preset's values.
  const shipped = [{ path: 'asShipped', value: true }, choose('say-how-old')];
  expect(boardsOf(shipped).dynamo).toMatchObject({ reportsStaleness: true, maxAge: 10_000_000 });
});

test('every strategy of the trains scenario is valid', () => {
  for (const name of Object.keys(trainsScenario.strategies!))
    expect(scenarioAsSaved(runWith([choose(name)])).ok).toBe(true);
});

test('a run fails validation if it selects an unknown or invalid preset of settings (a `strategy`)', () => {
  expect(resolveScenario(runWith([choose('hope')]))).toMatchObject({
    ok: false,
    problem: { kind: 'unknown-reference', path: 'strategy', parameters: { id: 'hope' } },
  });
  const odd = [{ path: 'services.boards.read', value: 9 }];
  const scenario = { ...trainsScenario, strategies: { ...trainsScenario.strategies, odd } };
  expect(resolveScenario(runWith([], { scenario })).ok).toBe(true);
  expect(resolveScenario(runWith([choose('odd')], { scenario })).ok).toBe(false);
});

test.each<[string, Setting[], { kind: string; path: string }]>([
  [
    'an unknown field',
    [{ path: 'services.boards.reed', value: 'ONE' }],
    { kind: 'unknown-field', path: 'strategies.odd.0.path' },
  ],
  [
    'a field of an unknown service',
    [
      { path: 'services.boards.mode', value: 'ap' },
      { path: 'services.trains.mode', value: 'ap' },
    ],
    { kind: 'unknown-reference', path: 'strategies.odd.1.path' },
  ],
  [
    'a field to an invalid value',
    [{ path: 'services.boards.read', value: 'MOST' }],
    { kind: 'wrong-type', path: 'strategies.odd.0.value' },
  ],
  [
    'a client’s host to an unknown name',
    [{ path: 'clients.0.host', value: 'nowhere' }],
    { kind: 'unknown-reference', path: 'strategies.odd.0.value' },
  ],
  [
    'an invalid value in place of another invalid one',
    [
      { path: 'services.boards.read', value: 'MOST' },
      { path: 'services.boards.read', value: 'SOME' },
    ],
    { kind: 'wrong-type', path: 'strategies.odd.1.value' },
  ],
  [
    'an unknown name, then makes and corrects another mistake',
    [
      { path: 'clients.0.host', value: 'nowhere' },
      { path: 'services.boards.read', value: 'MOST' },
      { path: 'services.boards.read', value: 'ONE' },
    ],
    { kind: 'unknown-reference', path: 'strategies.odd.0.value' },
  ],
])(
  'scenario validation reports the path of an invalid setting in a preset: the preset sets %s',
  (_, odd, problem) => {
    const scenario = { ...trainsScenario, strategies: { ...trainsScenario.strategies, odd } };
    expect(parseScenario(scenario)).toMatchObject({ ok: false, problem });
    expect(scenarioProblems(scenario)).toEqual([expect.objectContaining(problem)]);
  },
);

test('validation accepts a preset whose settings are valid together, even if one of them alone would be invalid', () => {
  const elsewhere = [
    { path: 'clients.imran.service', value: 'likes' },
    { path: 'clients.imran.key', value: 'likes' },
  ];
  const scenario = { ...mergingScenario, strategies: { ...mergingScenario.strategies, elsewhere } };
  expect(parseScenario(scenario).ok).toBe(true);
});

test('validation rejects a scenario whose invariant refers to an undefined preset of settings', () => {
  const { strategies: _, ...without } = trainsScenario;
  expect(parseScenario(trainsScenario).ok).toBe(true);
  expect(parseScenario(without)).toMatchObject({
    ok: false,
    problem: { kind: 'unknown-reference', parameters: { id: 'say-how-old' } },
  });
});

test('a share link preserves the scenario’s strategies (named presets of settings) and the selected one', () => {
  const run = runWith([choose('say-how-old')]);
  const encoded = encodeLink({ run, playhead: 0 });
  if (!encoded.ok) throw new Error('no link');
  const decoded = decodeLink(encoded.value);
  expect(decoded).toMatchObject({ ok: true, value: { run } });
});
