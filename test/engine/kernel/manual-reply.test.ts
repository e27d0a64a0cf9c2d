import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createSimulation, resolveScenario } from '../../../src/engine/internal.ts';
import type { Intervention, Mode, Run } from '../../../src/engine/internal.ts';
import { forAll } from '../../for-all.ts';
import { check, ms, pay, runOf, simulated } from '../runs.ts';
import { sized } from '../../tiers.ts';

const PAYS = pay(ms(1100), 'asha', 100);
const checks = (at: number): Intervention => check(ms(at), 'asha');
const answer = (replyValue?: number): Intervention => ({
  kind: 'answer',
  at: ms(1000),
  client: 'asha',
  ...(replyValue !== undefined && { replyValue }),
});
const runWith = (interventions: Intervention[], mode: Mode = 'cp'): Run =>
  runOf({ mode, interventions });

function outcomesOf(interventions: Intervention[]) {
  const simulation = simulated(runWith(interventions), ms(3000));
  return {
    answers: simulation.manualOperations.map(
      ({ outcome, data, seen }) => data ?? seen?.data ?? outcome,
    ),
    violations: simulation.measures().violations.map(({ kind }) => kind),
  };
}

test('an error reply that the user injects makes only the client’s next request fail', () => {
  expect(outcomesOf([answer(), PAYS, checks(1500)])).toEqual({
    answers: ['failed', 600],
    violations: [],
  });
});

test('if the user overrides a replica’s reply to a read with the current value, no violation is reported', () => {
  expect(outcomesOf([answer(500), PAYS, checks(1500)])).toEqual({
    answers: [500, 500],
    violations: [],
  });
});

test('if the user fakes a reply that holds an outdated value, a stale read is reported', () => {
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

test('a request fails if the client’s host is down, even when the user has injected a reply for it', () => {
  const down: Intervention = { kind: 'crash', at: ms(1200), host: 'nariman-point' };
  expect(outcomesOf([answer(123), down, checks(1500)]).answers).toEqual(['failed']);
});

test('the simulator refuses to inject a reply that is already queued or does not fit the key’s data type', () => {
  const simulation = simulated(runWith([answer(5)]), ms(1000));
  expect(simulation.intervene({ ...answer(5), at: ms(1001) })).toEqual({ kind: 'changes-nothing' });
  expect(simulation.intervene({ ...answer(), at: ms(1001) })).toBeNull();
  const { id: client } = createSimulation({ ...runWith([]), scenario: 'merging' }).scenario
    .clients[0]!;
  const interventions = [{ ...answer(5), client }];
  expect(resolveScenario({ ...runWith(interventions), scenario: 'merging' })).toMatchObject({
    problem: { kind: 'contradicts', path: 'interventions.0.replyValue' },
  });
});

test('a cloned simulation keeps the same trace hash and metrics as the original when replies to clients are injected', async () => {
  const acts = fc.array(
    fc.record(
      {
        kind: fc.constant('answer'),
        at: fc.integer({ min: 1, max: ms(3000) }),
        client: fc.constantFrom('crowd-1', 'crowd-2', 'crowd-3'),
        replyValue: fc.constantFrom(600, 500, -1),
      },
      { requiredKeys: ['kind', 'at', 'client'] },
    ),
    { minLength: 4, maxLength: 12 },
  );
  const runs = sized(6, 500);
  await forAll(runs, acts, fc.constantFrom<Mode>('cp', 'ap', 'tunable'), (drawn, mode) => {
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
