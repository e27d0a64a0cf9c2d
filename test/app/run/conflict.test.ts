import { expect, onTestFinished, test } from 'vitest';
import { conflictChanges, conflictRuleOf } from '../../../src/app/run/conflict.ts';
import { blankRun } from '../../../src/app/run/initial.ts';
import { builtIn, resolveScenario } from '../../../src/engine/internal.ts';
import type { Intervention, Mode, Run } from '../../../src/engine/internal.ts';
import { commandJson } from '../../cli/command.ts';
import { simulated } from '../../engine/runs.ts';
import { LINK_CHARACTERS } from '../../limits.ts';
import { fragmentOf, isShown, openAppHarness } from '../app-harness.ts';

const END = 9_000_000;
const { fibres } = builtIn('mumbai')!.cuts[0]!;

const pay = (client: string, at: number, amount: number): Intervention => ({
  kind: 'invoke',
  at,
  client,
  request: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount } },
});

/** Both sides of a cut pay, and the cut is repaired. */
const runUnder = (mode: Mode, rule?: string): Run => ({
  ...blankRun('mumbai', 7, mode),
  settings: [
    { path: 'traffic', value: 'relatives' },
    ...(rule === undefined ? [] : [{ path: 'conflicts', value: rule }]),
  ],
  interventions: [
    { kind: 'cut', at: 2_000_000, fibres },
    pay('asha', 3_000_000, 100),
    pay('ravi', 4_000_000, 300),
    { kind: 'heal', at: 5_000_000, fibres },
  ],
});

function open() {
  const harness = openAppHarness({ fragment: fragmentOf({ run: runUnder('ap'), playhead: END }) });
  onTestFinished(harness.app.stop);
  const settle = () => harness.until((state) => isShown(state) && state.summary.time === END);
  const balances = () => harness.state().summary.snapshot.replicas.map(({ value }) => value);
  settle();
  return { ...harness, settle, balances };
}

test('keeping both payments replays the same run, and outlasts a change of mode', () => {
  const { app, state, settle, balances } = open();
  expect(balances()).toEqual([700, 700, 700, 700, 700]);
  app.actions.changeSettings(conflictChanges('keep-both'), 'ap');
  settle();
  expect(balances()).toEqual([600, 600, 600, 600, 600]);
  app.actions.setMode('cp');
  settle();
  expect(balances()).toEqual([700, 700, 700, 700, 700]);
  app.actions.setMode('ap');
  settle();
  expect([conflictRuleOf(state().run), balances()[0]]).toEqual(['keep-both', 600]);
  app.actions.changeSettings(conflictChanges('last-write-wins'), 'ap');
  settle();
  expect(state().run).toEqual(runUnder('ap'));
});

test('its link is short, and has the page’s trace hash on the command line', async () => {
  const { app, state, settle } = open();
  app.actions.changeSettings(conflictChanges('keep-both'), 'ap');
  settle();
  const fragment = fragmentOf({ run: state().run, playhead: END });
  expect(fragment.length).toBeLessThan(LINK_CHARACTERS.layout);
  expect(await commandJson('simulate', `#${fragment}`, '--until', '9s')).toMatchObject({
    traceHash: state().summary.traceHash,
  });
});

test.each(['cp', 'tunable'] as const)('the rule changes nothing under %s', (mode) => {
  expect(simulated(runUnder(mode, 'keep-both'), END).traceHash()).toBe(
    simulated(runUnder(mode), END).traceHash(),
  );
});

test('a run that switches to AP midway reports that the last write wins', () => {
  const interventions = [{ kind: 'switch', at: 1, service: 'main', mode: 'ap' } as const];
  expect(conflictRuleOf({ ...runUnder('cp', 'keep-both'), interventions })).toBe('last-write-wins');
});

test('heavy traffic, which would fill the ledger, drops the rule', () => {
  const { app, state, settle, until } = open();
  app.actions.changeSettings(conflictChanges('keep-both'), 'ap');
  settle();
  app.actions.setTraffic('heavy');
  until(({ scenario }) => scenario.crowd?.size === 200);
  expect(conflictRuleOf(state().run)).toBe('last-write-wins');
});

test('an unknown rule is refused', () => {
  expect(resolveScenario(runUnder('ap', 'first-wins'))).toMatchObject({
    problem: { kind: 'wrong-type', path: 'conflicts' },
  });
});
