import { describe, expect, test } from 'vitest';
import { createSimulation } from '../../../src/library.ts';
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

function wire() {
  const open: { readonly comes: () => void; readonly fails: () => void }[] = [];
  let fetches = 0;
  const settle = async (end: 'comes' | 'fails'): Promise<void> => {
    open.shift()?.[end]();
    // Waits one task so that all resulting microtasks run.
    await new Promise((done) => setTimeout(done));
  };
  return {
    fetches: () => fetches,
    loadFullEngine: () => {
      fetches++;
      return new Promise<typeof createSimulation>((resolve, reject) => {
        open.push({
          comes: () => resolve(createSimulation),
          fails: () => reject(new Error('the line is down')),
        });
      });
    },
    settle,
  };
}

function opened() {
  const line = wire();
  const posted: FromWorkerMessage[] = [];
  const hear = createRunMessageDispatcher({
    loadFullEngine: line.loadFullEngine,
    wallMs: () => 0,
    post: (message) => posted.push(message),
    defer: () => undefined,
    loadQueryRunner: () => undefined,
  });
  const said = (): string[] =>
    posted.splice(0).map((message) => {
      const why = message.type === 'trouble' ? ` ${message.why}` : '';
      return `${message.type} ${message.runId}${why}`;
    });
  return { ...line, hear, said };
}

describe('lazy loading of the full engine (everything beyond plain Raft) in the worker', () => {
  test('the full engine is not fetched for a built-in Raft run', () => {
    const { hear, said, fetches } = opened();
    hear(load(1, plain));
    hear(frame(1));
    expect(said()).toEqual(['loaded 1', 'frame 1']);
    expect(fetches()).toBe(0);
  });

  test('cutting a network link starts the full engine’s download, or retries it if it failed', async () => {
    const { hear, said, settle, fetches } = opened();

    hear(load(1, plain));
    hear(
      intervene(1000, {
        kind: 'invoke',
        client: 'asha',
        request: { kind: 'check', key: 'wallet' },
      }),
    );
    expect(fetches()).toBe(0);
    hear(intervene(1000, { kind: 'cut', fibres: ['harbour'] }));
    expect(fetches()).toBe(1);
    await settle('fails');
    hear(intervene(1000, { kind: 'cut', fibres: ['rail'] }));
    await settle('comes');
    expect(fetches()).toBe(2);
    said();
    hear(load(2, runWith('ap', [])));
    expect(said()).toEqual(['loaded 2']);
  });

  test('a mid-run mode switch waits until the full engine has loaded', async () => {
    const { hear, said, settle, fetches } = opened();
    hear(load(1, plain));
    hear(frame(1));
    said();
    const intervention: UntimedIntervention = { kind: 'switch', service: 'main', mode: 'ap' };
    hear(intervene(1_500_000, intervention));
    hear(frame(1));
    expect(said()).toEqual(['fetching 1']);
    await settle('comes');
    expect(fetches()).toBe(1);
    expect(said()).toEqual(['intervened 1', 'frame 1']);
  });

  describe('a Raft-only run that switches mode', () => {
    const at = 1_500_001;
    const intervention: Intervention = { kind: 'switch', at, service: 'main', mode: 'ap' };
    const question = { runId: 1, requestId: 1, time: at };
    const withRedo = { ...checkpointAt(plain), undone: [[intervention]] };

    test('the full engine is loaded when an `adopt` message adds a mode switch to the run’s interventions', async () => {
      const { hear, said, settle } = opened();
      hear(load(1, plain));
      hear({ type: 'adopt', ...question, interventions: [intervention] });
      await settle('comes');
      hear(frame(1));
      expect(said()).toEqual(['loaded 1', 'fetching 1', 'intervened 1', 'frame 1']);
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
      hear(load(0, plain));
      hear({
        type: 'load',
        runId: 1,
        from: 0,
        checkpoint: checkpointAt(runWith('cp', [intervention])),
      });
      await settle('comes');
      hear({ ...frame(1), time: at });
      expect(said()).toEqual(['loaded 0', 'fetching 1', 'loaded 1', 'frame 1']);
    });

    test('the full engine is loaded if a restored run’s redo stack holds a mode switch', async () => {
      const { hear, said, settle } = opened();
      hear(load(0, plain));
      hear({ type: 'load', runId: 1, from: 0, checkpoint: withRedo });
      await settle('comes');
      hear({ type: 'redo', ...question });
      hear({ ...frame(1), time: at });
      const heard = ['loaded 0', 'fetching 1', 'loaded 1', 'intervened 1', 'frame 1'];
      expect(said()).toEqual(heard);
    });
  });

  test('the worker queues the messages that arrive while the engine loads, then handles them in order', async () => {
    const { hear, said, settle, fetches } = opened();
    hear(load(1, strange));
    hear(frame(1));
    hear({ type: 'drop', runId: 1 });
    hear(load(2, plain));
    hear(frame(1));
    hear(frame(2));
    hear(load(3, strange));
    expect(said()).toEqual(['fetching 1']);
    await settle('comes');
    expect(said()).toEqual(['loaded 1', 'frame 1', 'loaded 2', 'frame 2', 'loaded 3']);
    hear(load(4, strange));
    expect(said()).toEqual(['loaded 4']);
    expect(fetches()).toBe(1);
  });

  test('a failed download is reported, and is retried for the next run that needs the full engine', async () => {
    const { hear, said, settle, fetches } = opened();
    hear(load(1, strange));
    hear(frame(1));
    hear(load(2, plain));
    hear(load(3, strange));
    hear(frame(2));
    hear(frame(3));
    await settle('fails');
    expect(said()).toEqual(['fetching 1', 'trouble 1 notFetched', 'loaded 2', 'fetching 3']);
    await settle('comes');
    expect(said()).toEqual(['loaded 3', 'frame 2', 'frame 3']);
    expect(fetches()).toBe(2);
  });

  test('a malformed run does not stop other runs from loading', () => {
    const { hear, said } = opened();
    hear(load(1, JSON.parse('null') as Run));
    hear(load(2, plain));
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
        loadFullEngine: line.loadFullEngine,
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
    page.load(checkpointAt(plain));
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

test('the built-in systems are fetched once, and only for a run on another scenario than Mumbai', async () => {
  const posted: FromWorkerMessage[] = [];
  let fetches = 0;
  const hear = createRunMessageDispatcher({
    loadFullEngine: async () => createSimulation,
    loadSystems: async () => fetches++,
    wallMs: () => 0,
    post: (message) => posted.push(message),
    defer: () => undefined,
    loadQueryRunner: () => undefined,
  });
  const india: Run = { ...plain, scenario: 'india' };
  const fetchesAfter = async (runId: number, run: Run): Promise<number> => {
    hear(load(runId, run));
    await new Promise((done) => setTimeout(done));
    expect(posted).toContainEqual(expect.objectContaining({ type: 'loaded', runId }));
    return fetches;
  };
  expect(await fetchesAfter(1, strange)).toBe(0);
  expect(await fetchesAfter(2, india)).toBe(1);
  expect(await fetchesAfter(3, india)).toBe(1);
});
