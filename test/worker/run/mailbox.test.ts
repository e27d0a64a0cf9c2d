import { describe, expect, test } from 'vitest';
import { mumbai } from '../../../src/engine/internal.ts';
import type { Intervention, Run } from '../../../src/library.ts';
import { EngineClient } from '../../../src/worker/client/client.ts';
import { NOOP_ENGINE_LISTENER } from '../../../src/worker/client/listener.ts';
import type { EngineListener } from '../../../src/worker/client/listener.ts';
import { createRunMessageDispatcher } from '../../../src/worker/run/mailbox.ts';
import type {
  FromWorkerMessage,
  UntimedIntervention,
  ToWorkerMessage,
} from '../../../src/worker/shared/messages.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';
import { measuredEngine } from '../../../src/worker/run/measured-engine.ts';
import { STANDARD_PLAYGROUND_SETTINGS } from '../../../src/app/run/initial.ts';
import { withTraffic } from '../../../src/app/run/traffic.ts';
import { SummaryReceiver } from '../../../src/worker/shared/summary-delta.ts';
import { simulated } from '../../engine/runs.ts';
import { runWith, checkpointAt } from '../../playground/opening/opening-run.ts';

const plain = runWith('cp', []);
const strange: Run = { ...plain, settings: [{ path: 'crowd.size', value: 3 }] };

const load = (runId: number, run: Run): ToWorkerMessage => ({
  type: 'load',
  runId,
  checkpoint: checkpointAt(run),
});
const frame = (runId: number): ToWorkerMessage & { type: 'frame' } => ({
  type: 'frame',
  runId,
  time: 0,
  isSeek: false,
  spareBuffer: null,
});

const intervene = (time: number, ...interventions: UntimedIntervention[]): ToWorkerMessage => ({
  type: 'intervene',
  runId: 1,
  requestId: 1,
  time,
  interventions,
});

const nextTask = () => new Promise((done) => setTimeout(done));

/** Stands in for the network. Each download stays open until the test settles it, oldest first. */
function wire() {
  const open: { readonly comes: () => void; readonly fails: () => void }[] = [];
  const fetched: string[] = [];
  const settle = async (end: 'comes' | 'fails'): Promise<void> => {
    open.shift()?.[end]();
    await nextTask();
  };
  const download = (name: string, engine: typeof fullEngine) => () => {
    fetched.push(name);
    return new Promise<typeof fullEngine>((resolve, reject) => {
      open.push({
        comes: () => resolve(engine),
        fails: () => reject(new Error('the line is down')),
      });
    });
  };
  const loadEngine = {
    measured: download('measured', measuredEngine),
    full: download('full', fullEngine),
  };
  return { fetched, loadEngine, settle };
}

function opened() {
  const line = wire();
  const posted: FromWorkerMessage[] = [];
  const receiver = new SummaryReceiver();
  const summaries: ReturnType<SummaryReceiver['unpack']>[] = [];
  let wallMs = 0;
  const hear = createRunMessageDispatcher({
    loadEngine: line.loadEngine,
    wallMs: () => wallMs,
    post: (message) => {
      posted.push(message);
      if (message.type === 'frame' && message.summary)
        summaries.push(receiver.unpack(message.summary));
    },
    defer: () => undefined,
    loadQueryRunner: () => undefined,
  });
  const said = (): string[] =>
    posted.splice(0).map((message) => {
      const why = message.type === 'trouble' ? ` ${message.why}` : '';
      return `${message.type} ${message.runId}${why}`;
    });
  const summaryAt = (time: number) => {
    wallMs += 1000;
    hear({ ...frame(1), time });
    return summaries.at(-1)!;
  };
  return { ...line, hear, said, summaryAt };
}

/** Returns a worker that has the measured engine, and whose download of the full engine has failed. */
async function openedOnMeasured() {
  const worker = opened();
  worker.hear({ type: 'measure', runId: 0 });
  await worker.settle('comes');
  await worker.settle('fails');
  worker.fetched.length = 0;
  return worker;
}

const loadOpening = (runId: number): ToWorkerMessage => ({
  ...load(runId, plain),
  defersMeasuring: true,
});
const PAYMENT: UntimedIntervention = {
  kind: 'invoke',
  client: 'asha',
  request: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 100 } },
};
const CUT: UntimedIntervention = { kind: 'cut', fibres: ['harbour'] };

describe('the worker’s three engines', () => {
  test('the opening plays its first payment without a download, and shows what a measured run shows', async () => {
    const { hear, settle, fetched, summaryAt } = opened();
    hear(loadOpening(1));
    summaryAt(1_000_000);
    hear(intervene(1_000_000, PAYMENT));
    const unmeasured = summaryAt(1_500_000);
    expect(fetched).toEqual([]);
    expect(unmeasured).toMatchObject({ isUnmeasured: true, operations: [{ outcome: 'ok' }] });

    hear({ type: 'measure', runId: 1 });
    await settle('comes');
    const measured = summaryAt(1_500_000);
    expect(measured.isUnmeasured).toBeUndefined();
    expect(measured.meters.operations.ok).toBe(1);
    // These are the metrics, and details that the opening's first steps do not show.
    const leftOut =
      'formalAvailability periods outcomes wholeRun medians series live meters lastRequests payment';
    const shown = ({ phones, snapshot, ...summary }) => ({
      ...summary,
      ...Object.fromEntries(['isUnmeasured', ...leftOut.split(' ')].map((name) => [name, null])),
      phones: phones.map((phone) => ({ ...phone, judged: null, session: null })),
      replicas: snapshot.replicas.map((replica) => ({ ...replica, lastHeard: null })),
    });
    expect(shown(unmeasured)).toEqual(shown(measured));
  });

  test('the run plays on while `measure` downloads the larger engines', async () => {
    const { hear, said, settle, fetched } = opened();
    hear(loadOpening(1));
    hear({ type: 'measure', runId: 1 });
    hear(frame(1));
    await settle('comes');
    hear(frame(1));
    expect(said()).toEqual(['loaded 1', 'frame 1', 'upgraded 1', 'frame 1']);
    expect(fetched).toEqual(['measured', 'full']);
  });

  test.each([
    ['a fault', intervene(1000, CUT)],
    ['the event log', { type: 'watch', runId: 1, open: true }],
    ['a run whose metrics are on screen', load(1, plain)],
  ] as const)('%s waits for the engine that measures', (_, message) => {
    const { hear, said, fetched } = opened();
    hear(loadOpening(1));
    hear(message);
    hear(frame(1));
    expect([said(), fetched]).toEqual([['loaded 1', 'fetching 1'], ['measured']]);
  });

  test('a new playground run does not wait for the full engine, and has the same summary on it', async () => {
    const { hear, said, settle, summaryAt } = opened();
    hear(load(1, withTraffic({ ...plain, settings: STANDARD_PLAYGROUND_SETTINGS }, 'relatives')));
    await settle('comes');
    expect(said()).toEqual(['fetching 1', 'loaded 1']);
    summaryAt(2_000_000);
    hear(intervene(2_000_000, PAYMENT));
    const onMeasured = summaryAt(4_000_000);
    await settle('comes');
    const onFull = summaryAt(4_000_000);
    expect(onFull).not.toBe(onMeasured);
    expect(onFull).toEqual(onMeasured);
  });

  test('a long run gets the full engine at once, so that it is simulated only once', () => {
    const { hear, fetched } = opened();
    hear({
      type: 'load',
      runId: 1,
      checkpoint: { ...checkpointAt(plain), playedUntil: 60_000_000 },
    });
    expect(fetched).toEqual(['full']);
  });

  test('a fault retries the full engine’s download without waiting for it', async () => {
    const { hear, said, settle, fetched } = await openedOnMeasured();
    hear(loadOpening(1));
    hear(intervene(1000, CUT));
    expect([said(), fetched]).toEqual([['loaded 1', 'intervened 1'], ['full']]);
    await settle('comes');
    hear(load(2, runWith('ap', [])));
    expect(said()).toEqual(['upgraded 1', 'loaded 2']);
  });

  test('a mode switch waits for the full engine, which keeps the run’s trace', async () => {
    const { hear, said, settle, summaryAt } = opened();
    hear(loadOpening(1));
    summaryAt(1_500_000);
    said();
    const intervention = { kind: 'switch', service: 'main', mode: 'ap' } as const;
    hear(intervene(1_500_000, intervention));
    hear(frame(1));
    expect(said()).toEqual(['fetching 1']);
    await settle('comes');
    expect(said()).toEqual(['upgraded 1', 'intervened 1', 'frame 1']);
    const whole = simulated(runWith('cp', [{ ...intervention, at: 1_500_001 }]), 4_000_000);
    expect(summaryAt(4_000_000).traceHash).toBe(whole.traceHash());
  });

  describe('a Raft-only run that switches mode', () => {
    const at = 1_500_001;
    const intervention: Intervention = { kind: 'switch', at, service: 'main', mode: 'ap' };
    const question = { runId: 1, requestId: 1, time: at };
    const withRedo = { ...checkpointAt(plain), undone: [[intervention]] };

    test('the full engine is loaded when an `adopt` message adds a mode switch to the run’s interventions', async () => {
      const { hear, said, settle } = opened();
      hear(loadOpening(1));
      hear({ type: 'adopt', ...question, interventions: [intervention] });
      await settle('comes');
      hear(frame(1));
      expect(said()).toEqual(['loaded 1', 'fetching 1', 'upgraded 1', 'intervened 1', 'frame 1']);
    });

    test('the full engine is loaded if the run’s redo stack contains a mode switch', async () => {
      const { hear, said, settle } = opened();
      hear({ type: 'load', runId: 1, checkpoint: withRedo });
      await settle('comes');
      hear({ type: 'redo', ...question });
      hear(frame(1));
      expect(said()).toEqual(['fetching 1', 'loaded 1', 'intervened 1', 'frame 1']);
    });

    test('resuming from a checkpoint that contains a mode switch loads the full engine', async () => {
      const { hear, said, settle } = opened();
      hear(loadOpening(0));
      hear({
        type: 'load',
        runId: 1,
        from: 0,
        checkpoint: checkpointAt(runWith('cp', [intervention])),
      });
      await settle('comes');
      hear({ ...frame(1), time: at });
      expect(said()).toEqual(['loaded 0', 'fetching 1', 'upgraded 0', 'loaded 1', 'frame 1']);
    });

    test('the full engine is loaded if a restored run’s redo stack holds a mode switch', async () => {
      const { hear, said, settle } = opened();
      hear(loadOpening(0));
      hear({ type: 'load', runId: 1, from: 0, checkpoint: withRedo });
      await settle('comes');
      hear({ type: 'redo', ...question });
      hear({ ...frame(1), time: at });
      const heard = ['loaded 0', 'fetching 1', 'upgraded 0', 'loaded 1', 'intervened 1', 'frame 1'];
      expect(said()).toEqual(heard);
    });
  });

  test('the worker queues the messages that arrive while the engine loads, then handles them in order', async () => {
    const { hear, said, settle, fetched } = opened();
    hear(load(1, strange));
    hear(frame(1));
    hear({ type: 'drop', runId: 1 });
    hear(loadOpening(2));
    hear(frame(1));
    hear(frame(2));
    hear(load(3, strange));
    expect(said()).toEqual(['fetching 1']);
    await settle('comes');
    expect(said()).toEqual(['loaded 1', 'frame 1', 'loaded 2', 'frame 2', 'loaded 3']);
    hear(load(4, strange));
    expect(said()).toEqual(['loaded 4']);
    expect(fetched).toEqual(['full']);
  });

  test('a failed download is reported, and is retried for the next run that needs the full engine', async () => {
    const { hear, said, settle, fetched } = opened();
    hear(load(1, strange));
    hear(frame(1));
    hear(loadOpening(2));
    hear(load(3, strange));
    hear(frame(2));
    hear(frame(3));
    await settle('fails');
    expect(said()).toEqual(['fetching 1', 'trouble 1 notFetched', 'loaded 2', 'fetching 3']);
    await settle('comes');
    expect(said()).toEqual(['upgraded 2', 'loaded 3', 'frame 2', 'frame 3']);
    expect(fetched).toEqual(['full', 'full']);
  });

  test('a malformed run does not stop other runs from loading', () => {
    const { hear, said } = opened();
    hear(load(1, JSON.parse('null') as Run));
    hear(loadOpening(2));
    expect(said()).toEqual(['trouble 1 broke', 'loaded 2']);
  });
});

describe('the page’s `EngineClient`, while its worker is downloading the lazy-loaded part of the simulation engine', () => {
  const NOTHING = (): void => undefined;

  function client() {
    const line = wire();
    let lines = 0;
    const failures: string[] = [];
    const heard: EngineListener = {
      ...NOOP_ENGINE_LISTENER,
      onRunFailed: (_, why) => failures.push(why),
    };
    const page = new EngineClient((hear) => {
      lines++;
      const post = createRunMessageDispatcher({
        loadEngine: line.loadEngine,
        wallMs: () => 0,
        post: hear,
        defer: NOTHING,
        loadQueryRunner: NOTHING,
      });
      return { post, close: NOTHING };
    }, heard);
    return { ...line, page, failures, lines: () => lines };
  }

  test('does not time out early if another run is loaded during the download', async () => {
    const { page, lines, settle } = client();
    page.load(checkpointAt(strange));
    page.load(checkpointAt(plain));
    page.tick(14_000);
    expect([lines(), page.isAwaitingFrame]).toEqual([1, true]);
    await settle('comes');
    expect(page.isAwaitingFrame).toBe(false);
  });

  test('replaces the worker if its download is still unfinished when the startup timeout expires', () => {
    const { page, lines } = client();
    page.load(checkpointAt(strange));
    page.tick(14_000);
    page.tick(2000);
    expect(lines()).toBe(2);
  });

  test('reports `notFetched` if the download fails', async () => {
    const { page, failures, settle } = client();
    page.load(checkpointAt(strange));
    await settle('fails');
    expect(failures).toEqual(['notFetched']);
    expect(page.isAwaitingFrame).toBe(false);
  });
});

test('the built-in systems are fetched once, and only for a run that names another scenario than Mumbai', async () => {
  const posted: FromWorkerMessage[] = [];
  let fetches = 0;
  const hear = createRunMessageDispatcher({
    loadEngine: { measured: async () => measuredEngine, full: async () => fullEngine },
    loadSystems: async () => fetches++,
    wallMs: () => 0,
    post: (message) => posted.push(message),
    defer: () => undefined,
    loadQueryRunner: () => undefined,
  });
  const india: Run = { ...plain, scenario: 'india' };
  const fetchesAfter = async (runId: number, run: Run): Promise<number> => {
    hear(load(runId, run));
    await nextTask();
    expect(posted).toContainEqual(expect.objectContaining({ type: 'loaded', runId }));
    return fetches;
  };
  expect(await fetchesAfter(1, strange)).toBe(0);
  expect(await fetchesAfter(4, { ...plain, scenario: mumbai })).toBe(0);
  expect(await fetchesAfter(2, india)).toBe(1);
  expect(await fetchesAfter(3, india)).toBe(1);
});
