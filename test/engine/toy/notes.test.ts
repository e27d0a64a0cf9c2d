import { describe, expect, test } from 'vitest';
import { composeSimulation } from '../../../src/engine/internal.ts';
import type { Intervention, Mode, Run, Simulation } from '../../../src/engine/internal.ts';
import { createKindLookupFactory } from '../../../src/engine/scenario/kinds.ts';
import { fullEngineParts } from '../../../src/engine/simulation/parts.ts';
import { RunHost } from '../../../src/worker/run/run-host.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';
import { checkpointAt } from '../../playground/opening/opening-run.ts';
import { check, ms, pay, resolved, runOf } from '../runs.ts';
import { notes } from './notes.ts';

/** Registers the toy data type under the name `wallet`, because scenarios can name only built-in types. */
const parts = { ...fullEngineParts, kindsOf: createKindLookupFactory({ wallet: notes }) };

function composed(run: Run): Simulation {
  const scenario = resolved(run);
  scenario.services['main']!.keys = { wallet: { kind: 'wallet' } };
  return composeSimulation(run, scenario, parts);
}

describe.each(['cp', 'ap', 'tunable'] as const)('a custom data type in mode %s', (mode: Mode) => {
  const run = runOf({
    mode,
    interventions: [
      // This test's data type is a purse of banknotes, which starts with one ₹500 note and one ₹100 note.
      pay(ms(1000), 'asha', 100),
      pay(ms(2000), 'ravi', 300),
      check(ms(3000), 'ravi'),
    ],
  });

  test('decides by its own logic whether a payment succeeds, and its value reaches every replica', () => {
    const simulation = composed(run);
    simulation.runUntil(ms(4000));
    const answers = simulation.manualOperations.map(({ outcome, data, seen }) => [
      outcome,
      data ?? seen?.data,
    ]);
    expect(answers).toEqual([
      ['ok', 500],
      ['declined', 500],
      ['ok', 500],
    ]);
    for (const { slot } of simulation.replicas) {
      expect(simulation.held(slot, 'wallet')).toMatchObject({ data: 500, is: [500] });
    }
    expect(simulation.measures().verdict).toBe('ok');
    expect(simulation.clone().held(0, 'wallet')).toEqual(simulation.held(0, 'wallet'));
  });

  test('survives a crash and a switch of mode', () => {
    const more: Intervention[] = [
      { kind: 'crash', at: ms(4000), host: 'andheri' },
      { kind: 'restart', at: ms(4500), host: 'andheri' },
      { kind: 'switch', at: ms(6000), service: 'main', mode: mode === 'cp' ? 'ap' : 'cp' },
      check(ms(8000), 'ravi'),
    ];
    const simulation = composed({ ...run, interventions: [...run.interventions, ...more] });
    simulation.runUntil(ms(9000));
    expect(simulation.manualOperations.at(-1)).toMatchObject({
      outcome: 'ok',
      seen: { is: [500] },
    });
  });

  test('the UI shows the custom type’s value for both replicas and clients', () => {
    let now = 0;
    const wallMs = (): number => (now += 1000);
    const host = new RunHost(checkpointAt(run), {
      ...fullEngine,
      wallMs,
      createSimulation: composed,
    });
    const before = host.frame(ms(500), Infinity).summary;
    const after = host.frame(ms(4000), Infinity).summary;
    const list = (...items: string[]) => ({ as: 'list', items });
    expect(before?.displayValues).toEqual(Array.from({ length: 5 }, () => list('500', '100')));
    expect(before?.phones.map(({ displayValue }) => displayValue)).toEqual([
      list('500', '100'),
      list('500', '100'),
    ]);
    expect(after?.displayValues).toEqual(Array.from({ length: 5 }, () => list('500')));
    expect(after?.phones.map(({ displayValue }) => displayValue)).toEqual([
      list('500'),
      list('500'),
    ]);
  });
});

test('a built-in wallet’s stored value has no `is` field, which only structured data types use', () => {
  const run = runOf({ interventions: [pay(ms(1000), 'asha', 100)] });
  const simulation = composeSimulation(run, composed(run).scenario, fullEngineParts);
  simulation.runUntil(ms(2000));
  expect(simulation.held(0, 'wallet')).not.toHaveProperty('is');
});
