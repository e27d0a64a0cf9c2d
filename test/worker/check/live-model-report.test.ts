import { expect, onTestFinished, test, vi } from 'vitest';
import { watchConsistency } from '../../../src/playground/inspect/why/run-consistency.ts';
import type { RunConsistencyReport } from '../../../src/playground/inspect/why/run-consistency.ts';
import type { CheckerRequest } from '../../../src/entries/checker.ts';
import type { OpenCheckerWorker } from '../../../src/worker/check/client.ts';
import { fakeCheckWorkers } from '../../ports/workers.ts';
import { openAppHarness } from '../../app/app-harness.ts';

test('the consistency report is recomputed only after new operations', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { app, until, frame, state } = openAppHarness();
  app.actions.skipOpening();
  const pay = (answered: number): void => {
    app.actions.pay('asha', 100);
    until(
      ({ summary }) =>
        summary.operations.filter(({ outcome }) => outcome === 'ok').length === answered,
    );
  };
  pay(1);

  const harness = fakeCheckWorkers();
  const asked: CheckerRequest[] = [];
  const open: OpenCheckerWorker = (hear, died) => {
    const judge = harness.open(hear, died);
    const ask = (question: CheckerRequest): void => {
      asked.push(question);
      judge.ask(question);
    };
    return { ...judge, ask };
  };
  const heard: (RunConsistencyReport | null)[] = [];
  const stop = watchConsistency(app, (climbed) => heard.push(climbed), open);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(heard).toHaveLength(1);
  expect(heard[0]?.report.modelReport?.resultByModel.linearizable).toMatchObject({
    verdict: 'ok',
    checked: 1,
  });

  for (let i = 0; i < 100; i++) frame();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(heard).toHaveLength(1);

  asked.length = 0;
  pay(2);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(heard.at(-1)?.operations).toBe(state().summary.operations);
  expect(heard.at(-1)?.report.modelReport?.resultByModel.linearizable.checked).toBe(2);
  const changes = asked.flatMap((one) => (one.kind === 'operations' ? one.delta.changed : []));
  expect(new Set(changes.map(([at]) => at))).toEqual(new Set([1]));

  const last = heard.at(-1);
  const count = heard.length;
  harness.kill();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(heard).toHaveLength(count + 1);
  expect(heard.at(-1)).toEqual(last);
  expect(harness.opened()).toBe(2);

  stop();
  const before = heard.length;
  pay(3);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(heard).toHaveLength(before);
  expect(harness.closed()).toBe(2);
  app.stop();
});

test.each([1, 2])(
  'the live consistency check makes at most two attempts to start its worker (failed attempts: %i)',
  async (missing) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { app } = openAppHarness();
    const harness = fakeCheckWorkers();
    let asked = 0;
    const heard: (RunConsistencyReport | null)[] = [];
    const stop = watchConsistency(
      app,
      (climbed) => heard.push(climbed),
      (...listeners) => {
        if (++asked <= missing) throw new Error('no workers here');
        return harness.open(...listeners);
      },
    );
    await vi.advanceTimersByTimeAsync(10_000);
    expect(asked).toBe(2);
    expect(heard.map((climbed) => climbed !== null)).toEqual([missing === 1]);
    stop();
    app.stop();
  },
);
