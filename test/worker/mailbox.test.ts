/** A run that only the schema can judge: what the page says meanwhile waits, and a failure is told. */
import { describe, expect, test } from 'vitest';
import { createSimulation } from '../../src/engine/index.ts';
import type { Intervention, Run } from '../../src/engine/index.ts';
import { EngineClient } from '../../src/worker/run/client.ts';
import type { Heard } from '../../src/worker/run/heard.ts';
import { openMailbox } from '../../src/worker/run/mailbox.ts';
import { UNDERSTUDY } from '../../src/worker/run/messages.ts';
import type { FromWorker, Hand, ToWorker } from '../../src/worker/run/messages.ts';
import { runWith, tapeOf } from './hands.ts';

const plain = runWith('cp', []);
const strange: Run = { ...plain, settings: [{ path: 'crowd.size', value: 3 }] };

const load = (runId: number, run: Run): ToWorker => ({ type: 'load', runId, tape: tapeOf(run) });
const frame = (runId: number): ToWorker & { type: 'frame' } => ({
  type: 'frame',
  runId,
  time: 0,
  sought: false,
  spare: null,
});

/** The wire: each fetch ends when and how the test says. */
function wire() {
  const open: { readonly comes: () => void; readonly fails: () => void }[] = [];
  let fetches = 0;
  const settle = async (end: 'comes' | 'fails'): Promise<void> => {
    open.shift()?.[end]();
    // All that follows from it is due before the next task.
    await new Promise((done) => setTimeout(done));
  };
  return {
    fetches: () => fetches,
    fetchJudged: () => {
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
  const posted: FromWorker[] = [];
  const hear = openMailbox({
    fetchJudged: line.fetchJudged,
    wallMs: () => 0,
    post: (message) => posted.push(message),
    later: () => undefined,
    studies: () => undefined,
  });
  const said = (): string[] =>
    posted.splice(0).map((message) => {
      const why = message.type === 'trouble' ? ` ${message.why}` : '';
      return `${message.type} ${message.runId}${why}`;
    });
  return { ...line, hear, said };
}

describe('the worker fetches what a run needs', () => {
  test('a built-in one needs nothing', () => {
    const { hear, said, fetches } = opened();
    hear(load(1, plain));
    hear(frame(1));
    expect(said()).toEqual(['loaded 1', 'frame 1']);
    expect(fetches()).toBe(0);
  });

  test('another rule needs another protocol: the first cut has it fetched ahead', async () => {
    const { hear, said, settle, fetches } = opened();
    const act = (hands: readonly Hand[]): ToWorker => ({
      type: 'act',
      runId: 1,
      question: 1,
      time: 1000,
      hands,
    });
    hear(load(1, plain));
    hear(act([{ kind: 'invoke', client: 'asha', act: { kind: 'check', key: 'wallet' } }]));
    expect(fetches()).toBe(0);
    hear(act([{ kind: 'cut', fibres: ['harbour'] }]));
    expect(fetches()).toBe(1);
    await settle('fails');
    hear(act([{ kind: 'cut', fibres: ['rail'] }]));
    await settle('comes');
    expect(fetches()).toBe(2);
    said();
    hear(load(2, runWith('ap', [])));
    expect(said()).toEqual(['loaded 2']);
  });

  test('a switch of the rule in mid-run waits for it, and is then made of all of it', async () => {
    const { hear, said, settle, fetches } = opened();
    hear(load(1, plain));
    hear(frame(1));
    said();
    const hand: Hand = { kind: 'switch', service: 'main', mode: 'ap' };
    hear({ type: 'act', runId: 1, question: 1, time: 1_500_000, hands: [hand] });
    hear(frame(1));
    expect(said()).toEqual(['fetching 1']);
    await settle('comes');
    expect(fetches()).toBe(1);
    expect(said()).toEqual(['acted 1', 'frame 1']);
  });

  describe('a switch that comes to a run of plain Raft otherwise', () => {
    const at = 1_500_001;
    const act: Intervention = { kind: 'switch', at, service: 'main', mode: 'ap' };
    const question = { runId: 1, question: 1, time: at };

    test('with the hands of another system', async () => {
      const { hear, said, settle } = opened();
      hear(load(1, plain));
      hear({ type: 'adopt', ...question, interventions: [act] });
      await settle('comes');
      hear(frame(1));
      expect(said()).toEqual(['loaded 1', 'fetching 1', 'acted 1', 'frame 1']);
    });

    test('as what was undone, and is done again', async () => {
      const { hear, said, settle } = opened();
      hear({ type: 'load', runId: 1, tape: { ...tapeOf(plain), undone: [[act]] } });
      await settle('comes');
      hear({ type: 'redo', ...question });
      hear(frame(1));
      expect(said()).toEqual(['fetching 1', 'loaded 1', 'acted 1', 'frame 1']);
    });

    test('where an understudy knows the run from before it', async () => {
      const { hear, said, settle } = opened();
      hear(load(UNDERSTUDY, plain));
      hear(load(1, runWith('cp', [act])));
      await settle('comes');
      hear({ ...frame(1), time: at });
      expect(said()).toEqual([`loaded ${UNDERSTUDY}`, 'fetching 1', 'loaded 1', 'frame 1']);
    });

    test('as what was undone, where an understudy knows the run', async () => {
      const { hear, said, settle } = opened();
      hear(load(UNDERSTUDY, plain));
      hear({ type: 'load', runId: 1, tape: { ...tapeOf(plain), undone: [[act]] } });
      await settle('comes');
      hear({ type: 'redo', ...question });
      hear({ ...frame(1), time: at });
      const heard = [`loaded ${UNDERSTUDY}`, 'fetching 1', 'loaded 1', 'acted 1', 'frame 1'];
      expect(said()).toEqual(heard);
    });
  });

  test('what comes meanwhile is heard afterwards, in its order', async () => {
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

  test('a failure is told as one, what else waits goes on, and the next load tries again', async () => {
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

  test('a run that cannot even be looked at breaks alone', () => {
    const { hear, said } = opened();
    hear(load(1, JSON.parse('null') as Run));
    hear(load(2, plain));
    expect(said()).toEqual(['trouble 1 broke', 'loaded 2']);
  });
});

describe('the page waits for the wire', () => {
  const NOTHING = (): void => undefined;

  function client() {
    const line = wire();
    let lines = 0;
    const failures: string[] = [];
    const heard: Heard = {
      onLoaded: NOTHING,
      onFrame: NOTHING,
      onSlice: NOTHING,
      onFeed: NOTHING,
      onInside: NOTHING,
      onFound: NOTHING,
      onActed: NOTHING,
      onReached: NOTHING,
      onReplaced: NOTHING,
      onRunFailed: (_, why) => failures.push(why),
      onTrouble: NOTHING,
    };
    const page = new EngineClient((hear) => {
      lines++;
      const post = openMailbox({
        fetchJudged: line.fetchJudged,
        wallMs: () => 0,
        post: hear,
        later: NOTHING,
        studies: NOTHING,
      });
      return { post, close: NOTHING };
    }, heard);
    return { ...line, page, failures, lines: () => lines };
  }

  test('as long as for a worker that starts, also behind the fetch of a run it has left', async () => {
    const { page, lines, settle } = client();
    page.load(tapeOf(plain));
    page.load(tapeOf(strange));
    page.load(tapeOf(plain));
    page.watch(14_000);
    expect([lines(), page.asking]).toEqual([1, true]);
    await settle('comes');
    expect(page.asking).toBe(false);
  });

  test('and no longer', () => {
    const { page, lines } = client();
    page.load(tapeOf(strange));
    page.watch(14_000);
    page.watch(2000);
    expect(lines()).toBe(2);
  });

  test('and hears of a failure what it was', async () => {
    const { page, failures, settle } = client();
    page.load(tapeOf(strange));
    await settle('fails');
    expect(failures).toEqual(['notFetched']);
    expect(page.asking).toBe(false);
  });
});
