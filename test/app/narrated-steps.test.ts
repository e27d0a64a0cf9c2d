import { expect, test } from 'vitest';
import { openAppHarness } from './app-harness.ts';

test('in presenter view, stepping back stops at the run’s start, and stepping forward stops once the replicas converge', () => {
  const harness = openAppHarness();
  const { app, state } = harness;
  const settle = (): void => harness.frames(40);
  const step = (direction: 1 | -1) => {
    app.actions.requestTimeline({ kind: 'step', stride: 'narrated', direction });
    settle();
    return state().timelineResults?.lastStep?.at;
  };
  const numbers = () => app.frame()!.replicas.map(({ value }) => value);
  app.actions.skipOpening();
  harness.until(({ playhead }) => playhead > 1_500_000);
  app.actions.cut(['airoli']);
  settle();
  app.actions.pay('ravi', 300);
  harness.until(({ summary }) => summary.phones[1]?.lastOperation?.outcome === 'ok');
  app.actions.play(false);
  settle();
  // The replicas still differ at the last event (the client's reply), and converge one step later.
  expect(step(-1)).toBe(state().summary.phones[1]!.lastOperation!.finishedAt);
  expect(new Set(numbers()).size).toBe(2);
  expect(step(1)).toBe(null);
  expect(numbers()).toEqual([700, 700, 700, 700, 700]);
  while (step(-1) !== null) expect(state().playhead).toBeGreaterThan(0);
  expect(state()).toMatchObject({ playhead: 0, summary: { cutPositions: {} } });
  expect(step(1)).toBe(state().run.interventions[0]!.at);
  expect(Object.keys(state().summary.cutPositions)).toEqual(['airoli']);
});
