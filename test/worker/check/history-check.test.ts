import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { judgeRecord } from '../../../src/tools/histories/formats/check.ts';
import { serializeRunHistories } from '../../../src/formats/history/run-histories.ts';
import { createHistoryCheck } from '../../../src/tools/histories/history-check.ts';
import type {
  HistoryCheck,
  HistoryCheckState,
} from '../../../src/tools/histories/history-check.ts';
import { exportHistoryFile, sendOperations } from '../../../src/app/jobs/run-file.ts';
import type { HistoryFileFormat } from '../../../src/app/jobs/run-file.ts';
import type { CheckerRequest } from '../../../src/entries/checker.ts';
import { ISLAND, ms, pay, runOf, simulated } from '../../engine/runs.ts';
import { read } from '../../tools/histories/formats/history-files.ts';
import { fakeCheckWorkers } from '../../ports/workers.ts';
import { openAppHarness } from '../../app/app-harness.ts';

const line = (id: string, last: number, model = '"model":"register",'): string =>
  `{"id":"${id}",${model}"init":0,"events":[[0,"invoke","write",1],[0,"ok","write",1],[1,"invoke","read",null],[1,"ok","read",${last}]]}\n`;
const fileOf = (text: string, name = 'runs.jsonl'): File => new File([text], name);

async function until(
  judge: HistoryCheck,
  done: (state: HistoryCheckState) => boolean,
): Promise<HistoryCheckState> {
  await vi.waitUntil(() => done(judge.store.getState()), { timeout: 60_000 });
  return judge.store.getState();
}
const atRest = ({ progress, reportProgress }: HistoryCheckState): boolean =>
  progress === null && reportProgress === null;

describe('checking a history file', () => {
  test('gives a verdict for each history and reports the line number of a malformed one', async () => {
    const judge = createHistoryCheck(fakeCheckWorkers().open);
    judge.check(fileOf(`${line('good', 1)}${line('stale', 0)}${line('half', 1).slice(0, 40)}\n`));
    expect(judge.store.getState().progress).not.toBeNull();
    const { histories, countByFinding, failure } = await until(judge, atRest);
    expect(countByFinding).toEqual({ ok: 1, violated: 1, broken: 1, unknown: 0 });
    expect(failure).toBeNull();
    expect(histories.map(({ indexInFile, finding }) => [indexInFile, finding])).toEqual([
      [0, 'ok'],
      [1, 'violated'],
      [2, 'broken'],
    ]);
    expect(histories[1]?.judged).toMatchObject({ id: 'stale', judgement: { firstBad: 3 } });
    expect(histories[2]?.judged).toMatchObject({ line: 3, problem: { line: 3 } });
  });

  test('infers the data model from the file format and allows rechecking under another model', async () => {
    const judge = createHistoryCheck(fakeCheckWorkers().open);
    const nil =
      '[0 :invoke :write 1]\n[0 :ok :write 1]\n[1 :invoke :read nil]\n[1 :ok :read nil]\n';
    judge.check(fileOf(nil, 'jepsen.edn'));
    const first = await until(judge, atRest);
    expect(first.countByFinding.unknown).toBe(1);
    expect(first.histories[0]?.compatibleModels).toContain('register');
    judge.selectHistory(0);
    judge.checkAs('register');
    expect(atRest(judge.store.getState())).toBe(false);
    const { countByFinding, histories } = await until(judge, atRest);
    expect(countByFinding).toMatchObject({ unknown: 0, violated: 1 });
    expect(histories[0]).toMatchObject({
      finding: 'violated',
      compatibleModels: first.histories[0]?.compatibleModels,
    });
    judge.check(fileOf(line('told', 1)));
    expect((await until(judge, atRest)).histories[0]?.compatibleModels).toEqual([]);
  });

  test('counts every verdict in a large file, but keeps details only for the first histories with each verdict', async () => {
    const harness = fakeCheckWorkers(1);
    const judge = createHistoryCheck(harness.open);
    judge.check(fileOf(`${line('good', 1).repeat(9_999)}${line('the last', 0)}`));
    const { histories, countByFinding } = await until(judge, atRest);
    expect(countByFinding).toMatchObject({ ok: 9_999, violated: 1 });
    expect(histories.length).toBeLessThan(2_000);
    expect(histories.slice(0, -1).every(({ indexInFile }, i) => indexInFile === i)).toBe(true);
    expect(histories.at(-1)).toMatchObject({ indexInFile: 9_999, finding: 'violated' });
    // Results are batched into at most ten messages a second.
    expect(harness.heard.length).toBeLessThan(1_000);
  });

  test('ignores results from a check that was stopped or replaced', async () => {
    const harness = fakeCheckWorkers();
    const judge = createHistoryCheck(harness.open);
    judge.check(fileOf(line('first', 1).repeat(50)));
    judge.stop();
    expect(judge.store.getState()).toMatchObject({ progress: null, stopped: true });
    judge.check(fileOf(line('second', 1)));
    const { histories, stopped } = await until(judge, atRest);
    expect(histories.map(({ judged }) => judged.id)).toEqual(['second']);
    expect(stopped).toBe(false);
    expect(harness.closed()).toBe(harness.opened());
  });

  test('selecting a history shows the checks that suit it: consistency models for a register, invariants for a bank', async () => {
    const judge = createHistoryCheck(fakeCheckWorkers().open);
    const bank =
      '{"id":"bank","model":"bank","init":{"a":5,"b":5},"events":[[0,"invoke","read",null],[0,"ok","read",{"a":5,"b":4}]]}';
    judge.check(fileOf(`${line('stale', 0)}${bank}`));
    await until(judge, atRest);
    judge.selectHistory(0);
    const stale = (await until(judge, atRest)).report;
    expect(stale?.modelReport?.resultByModel.linearizable).toMatchObject({ verdict: 'violated' });
    expect(stale?.modelReport?.resultByModel['monotonic-reads'].verdict).toBe('ok');
    judge.selectHistory(1);
    const { modelReport, invariants } = (await until(judge, atRest)).report!;
    expect(modelReport).toBeNull();
    expect(invariants).toMatchObject([
      {
        invariant: 'bank',
        verdict: 'violated',
        firstViolation: { kind: 'total', found: 9, expected: 10 },
      },
    ]);
  });

  test('reports a file that has become unreadable', async () => {
    const judge = createHistoryCheck(fakeCheckWorkers().open);
    const gone = new File(['x'], 'gone.edn');
    const lost = () => Promise.reject(new DOMException('it moved', 'NotReadableError'));
    Object.defineProperty(gone, 'slice', { value: () => ({ arrayBuffer: lost }) });
    onTestFinished(() => void vi.unstubAllGlobals());
    vi.stubGlobal('structuredClone', (value: unknown) => value);
    judge.check(gone);
    const { failure } = await until(judge, atRest);
    expect(failure).toBe('unreadable');
  });

  test('is retried in a new worker if its worker is killed, and fails if the new worker is killed too', async () => {
    const harness = fakeCheckWorkers();
    const judge = createHistoryCheck(harness.open);
    const file = fileOf([line('good', 1), line('stale', 0)].join('\n'));
    judge.check(file);
    harness.kill();
    const { countByFinding, histories } = await until(judge, atRest);
    expect(countByFinding).toEqual({ ok: 1, violated: 1, broken: 0, unknown: 0 });
    expect(histories).toHaveLength(2);
    judge.check(file);
    harness.kill();
    harness.kill();
    expect(judge.store.getState()).toMatchObject({ progress: null, failure: 'broke' });
    expect(harness.opened()).toBe(4);
  });

  test('fails immediately if no worker can be started', async () => {
    const judge = createHistoryCheck(() => {
      throw new Error('no workers here');
    });
    judge.check(fileOf(line('any', 1)));
    expect(await until(judge, atRest)).toMatchObject({ progress: null, failure: 'broke' });
  });
});

describe('exporting the current run as a history file', () => {
  const run = runOf({
    mode: 'ap',
    interventions: [
      pay(ms(1200), 'asha', 100),
      { kind: 'cut', at: ms(2000), fibres: ISLAND },
      pay(ms(2500), 'asha', 400),
      pay(ms(2900), 'ravi', 300),
    ],
  });

  test.each<HistoryFileFormat>(['jsonl', 'edn'])(
    'the %s export matches the CLI’s output and gets the same verdict as the app’s live checker',
    async (format) => {
      const { app, until: played, state } = openAppHarness();
      app.actions.openFile(JSON.stringify(run));
      played(({ playhead, summary }) => playhead > ms(4000) && summary.violations.length > 0);
      app.actions.seekAndPause(ms(3800));
      played(({ summary, playhead }) => playhead === ms(3800) && summary.time === playhead);
      const file = await exportHistoryFile(app, format, fakeCheckWorkers().open);
      expect(file.name).toBe(`mumbai-seed-7.${format}`);
      const text = await file.text();
      expect(text).toBe(serializeRunHistories(simulated(run, ms(3800)), format));
      const [record] = read(text);
      expect(judgeRecord(record!)).toMatchObject({
        judgement: { verdict: state().summary.verdict },
      });
      expect(state().summary.verdict).toBe('violated');
      app.stop();
    },
  );

  test('sends a large history to the worker in chunks, then only the changes', async () => {
    const crowd = simulated(runOf({ settings: [{ path: 'crowd.size', value: 12 }] }), ms(3000));
    const before = Array.from({ length: 200 }, () => crowd.history).flat();
    const asked: CheckerRequest[] = [];
    await sendOperations((question) => asked.push(question), [], before);
    const sizes = (): number[] =>
      asked.map((each) => (each.kind === 'operations' ? each.delta.changed.length : -1));
    expect(before.length).toBeGreaterThan(2000);
    expect(Math.max(...sizes())).toBeLessThanOrEqual(1000);
    expect(sizes().reduce((sum, n) => sum + n, 0)).toBe(before.length);
    asked.length = 0;
    await sendOperations((question) => asked.push(question), before, [
      ...before.slice(0, -1),
      ...crowd.history.slice(0, 2),
    ]);
    expect(sizes()).toEqual([2]);
  });
});
