import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createSimulation, resolveScenario } from '../../src/engine/index.ts';
import type { Intervention, Mode, Run } from '../../src/engine/index.ts';
import { forAll } from '../for-all.ts';
import { check, ms, pay, runOf, simulated } from './runs.ts';

const PAYS = pay(ms(1100), 'asha', 100);
const checks = (at: number): Intervention => check(ms(at), 'asha');
const answer = (tells?: number): Intervention => ({
  kind: 'answer',
  at: ms(1000),
  client: 'asha',
  ...(tells !== undefined && { tells }),
});
const runWith = (interventions: Intervention[], mode: Mode = 'cp'): Run =>
  runOf({ mode, interventions });

function outcomesOf(interventions: Intervention[]) {
  const simulation = simulated(runWith(interventions), ms(3000));
  return {
    answers: simulation.hands.map(({ outcome, data, seen }) => data ?? seen?.data ?? outcome),
    violations: simulation.measures().violations.map(({ kind }) => kind),
  };
}

test('an error reply that the user injects makes only the client’s next request fail', () => {
  expect(outcomesOf([answer(), PAYS, checks(1500)])).toEqual({
    answers: ['failed', 600],
    violations: [],
  });
});

test('a reply that the user injects causes no violation if it holds the current value', () => {
  expect(outcomesOf([answer(500), PAYS, checks(1500)])).toEqual({
    answers: [500, 500],
    violations: [],
  });
});

test('a user-injected reply with an outdated value is reported as a stale read', () => {
  expect(outcomesOf([answer(600), PAYS, checks(1500)])).toEqual({
    answers: [500, 600],
    violations: ['stale'],
  });
});

test('an injected reply with a value that was never written is reported as an out-of-thin-air read', () => {
  expect(outcomesOf([answer(123), checks(1500), checks(2000)])).toEqual({
    answers: [123, 600],
    violations: ['thin-air'],
  });
});

test('an injected reply is not sent while the client’s host is down', () => {
  const down: Intervention = { kind: 'crash', at: ms(1200), host: 'nariman-point' };
  expect(outcomesOf([answer(123), down, checks(1500)]).answers).toEqual(['failed']);
});

test('an injected reply is rejected if it duplicates a pending one or does not suit the key’s data type', () => {
  const simulation = simulated(runWith([answer(5)]), ms(1000));
  expect(simulation.intervene({ ...answer(5), at: ms(1001) })).toEqual({ kind: 'changes-nothing' });
  expect(simulation.intervene({ ...answer(), at: ms(1001) })).toBeNull();
  const { id: client } = createSimulation({ ...runWith([]), scenario: 'merging' }).scenario
    .clients[0]!;
  const interventions = [{ ...answer(5), client }];
  expect(resolveScenario({ ...runWith(interventions), scenario: 'merging' })).toMatchObject({
    problem: { kind: 'contradicts', path: 'interventions.0.tells' },
  });
});

test('when random replies are injected under load, a cloned simulation has the same hash and metrics as the original', () => {
  const acts = fc.array(
    fc.record(
      {
        kind: fc.constant('answer'),
        at: fc.integer({ min: 1, max: ms(3000) }),
        client: fc.constantFrom('crowd-1', 'crowd-2', 'crowd-3'),
        tells: fc.constantFrom(600, 500, -1),
      },
      { requiredKeys: ['kind', 'at', 'client'] },
    ),
    { minLength: 4, maxLength: 12 },
  );
  const runs = process.env['PROVE'] ? 500 : 6;
  forAll(runs, acts, fc.constantFrom<Mode>('cp', 'ap', 'tunable'), (drawn, mode) => {
    const run = runWith(
      drawn.toSorted((a, b) => a.at - b.at),
      mode,
    );
    const whole = createSimulation({ ...run, settings: [{ path: 'crowd.size', value: 6 }] });
    whole.runUntil(ms(1500));
    const clone = whole.clone();
    for (const one of [whole, clone]) one.runUntil(ms(5000));
    expect(clone.traceHash()).toBe(whole.traceHash());
    expect(clone.measures()).toEqual(whole.measures());
  });
});
