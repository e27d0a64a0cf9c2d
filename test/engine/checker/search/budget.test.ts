import { expect, test } from 'vitest';
import { judgeLinearizable } from '../../../../src/engine/internal.ts';
import type { RecordedEvent, RecordedHistory } from '../../../../src/engine/internal.ts';
import { LinearizabilityJudge } from '../../../../src/engine/checker/search/judge.ts';
import { litmus } from '../litmus.ts';
import { recordedFrom } from '../random-histories.ts';

function whole(process: number, f: string, asked: unknown, answered: unknown, key: string) {
  return [
    { process, type: 'invoke', f, value: asked, key },
    { process, type: 'ok', f, value: answered, key },
  ] satisfies RecordedEvent[];
}

/** A queue history that is slow to check: 12 concurrent enqueues, then dequeues that wrongly return 1 twice. */
function hopeless(key: string): RecordedEvent[] {
  const put = Array.from({ length: 12 }, (_, at) =>
    whole(100 + at, 'enqueue', at % 11, at % 11, key),
  );
  const taken = [...Array.from({ length: 11 }, (_, at) => at), 1];
  return [
    ...put.map(([invoke]) => invoke!),
    ...put.map(([, ok]) => ok!),
    ...taken.flatMap((at) => whole(99, 'dequeue', null, at, key)),
  ];
}

const queues = (events: readonly RecordedEvent[]): RecordedHistory => {
  return { id: 'queues', model: 'queue', init: [], events };
};

test('the linearizability search gives the verdict unknown when it runs out of search steps', () => {
  const judged = judgeLinearizable(queues(hopeless('a')), { maxSteps: 1000 });
  expect(judged).toMatchObject({ verdict: 'unknown', firstBad: null, witness: null });
  expect(judged.steps).toBeLessThanOrEqual(1100);
});

test('the search step limit also stops a linearizability search that mostly revisits cached states', () => {
  const add = (process: number): RecordedEvent => {
    return { process, type: 'invoke', f: 'add', value: process, key: null };
  };
  const adds = Array.from({ length: 22 }, (_, at) => add(at + 1));
  const events = [
    ...adds,
    ...whole(99, 'read', null, 0.5, 'a').map((of) => ({ ...of, key: null })),
  ];
  const counter: RecordedHistory = { id: 'counter', model: 'counter', init: 0, events };
  const judged = judgeLinearizable(counter, { maxSteps: 20_000, explained: false });
  expect(judged.verdict).toBe('unknown');
});

test('the checker finds a violation on one key even if another key’s history would exhaust the search budget', () => {
  const wrong = whole(1, 'dequeue', null, 7, 'b');
  const events = [...whole(2, 'dequeue', null, null, 'a'), ...wrong, ...hopeless('a')];
  const judged = judgeLinearizable(queues(events), { maxSteps: 10_000 });
  // Key 'b' has a violation at event 3, before the operations on key 'a' that exhaust the search budget.
  expect(judged).toMatchObject({ verdict: 'violated', firstBad: 3 });
  expect(judged.witness!.operations).toEqual([1]);
});

test('if two keys have violations, the earlier violation is reported', () => {
  const early = whole(1, 'dequeue', null, 7, 'b');
  const late = whole(1, 'dequeue', null, 7, 'a');
  const events = [...whole(2, 'dequeue', null, null, 'a'), ...early, ...late];
  expect(judgeLinearizable(queues(events))).toMatchObject({ verdict: 'violated', firstBad: 3 });
  // The earlier violation wins even if the two are one event apart, whichever key is searched first.
  const [call, end] = late;
  const [earlyCall, earlyEnd] = whole(3, 'dequeue', null, 7, 'b');
  for (const calls of [
    [call!, earlyCall!],
    [earlyCall!, call!],
  ]) {
    for (const ends of [
      [end!, earlyEnd!],
      [earlyEnd!, end!],
    ]) {
      expect(judgeLinearizable(queues([...calls, ...ends])).firstBad).toBe(2);
    }
  }
});

test('a violation is reported without a proof if the proof would need thousands of operations', () => {
  const put = Array.from({ length: 3000 }, (_, at) => whole(1, 'enqueue', at, at, 'a'));
  const judged = judgeLinearizable(queues([...put.flat(), ...whole(1, 'dequeue', null, -1, 'a')]));
  expect(judged).toMatchObject({ verdict: 'violated', firstBad: 6001, witness: null });
});

test('a violation’s proof includes the writes whose values were read', () => {
  const proofOf = (history: RecordedHistory) => judgeLinearizable(history).witness?.operations;
  expect(proofOf(litmus('A w x 1\nB w x 2\nC r x 1'))).toEqual([0, 1, 2]);
  const [put, append] = ['enqueue', 'append'].map((f) =>
    [1, 2].flatMap((each) => whole(1, f, `${each}`, `${each}`, 'a')),
  );
  expect(proofOf(queues([...put!, ...whole(2, 'dequeue', null, '2', 'a')]))).toEqual([0, 1, 2]);
  const events = [...append!, ...whole(2, 'get', null, '21', 'a')];
  expect(proofOf({ id: 'texts', model: 'kv-append', init: '', events })).toEqual([0, 1, 2]);
});

test('when a read misses an append, the checker reports the whole string that the read should have returned', () => {
  const asked = [...whole(1, 'append', 'a', 'a', 'k'), ...whole(1, 'append', 'b', 'b', 'k')];
  const events = [...asked, ...whole(2, 'get', null, 'a', 'k')];
  const judged = judgeLinearizable({ id: 'texts', model: 'kv-append', init: '', events });
  expect(judged.witness).toMatchObject({ blame: 2, fine: ['ab'] });
});

test('each run() call of the incremental linearizability search stays close to its step limit', () => {
  const judge = new LinearizabilityJudge(queues(hopeless('a')));
  for (let slices = 1; slices <= 40; slices++) {
    expect(judge.run(100)).toBe(false);
    expect(judge.judgement.steps).toBeLessThan(200 * slices);
  }
});

test('an empty history is linearizable', () => {
  const judge = new LinearizabilityJudge(queues([]));
  expect([judge.run(1), judge.judgement.verdict, judge.share]).toEqual([true, 'ok', 1]);
});

test('an incremental linearizability search matches a one-shot search, and its progress never decreases', () => {
  let sliced = 0;
  const shares = new Set<number>();
  for (let seed = 1; seed <= 60; seed++) {
    const numbers = Array.from(
      { length: 900 },
      (_, at) => (seed * 7919 * (at + 1) * (at + 3)) % 1_000_003,
    );
    const history = recordedFrom('cas-strict', numbers, { processes: 6, operations: 60, lies: 1 });
    const judge = new LinearizabilityJudge(history);
    let share = 0;
    while (!judge.run(5)) {
      sliced++;
      expect(judge.share).toBeGreaterThanOrEqual(share);
      shares.add(judge.share);
      ({ share } = judge);
    }
    expect(judge.judgement).toEqual(judgeLinearizable(history));
    if (judge.judgement.verdict === 'ok') expect(judge.share).toBe(1);
  }
  expect(sliced).toBeGreaterThan(100);
  expect(shares.size).toBeGreaterThan(10);
});
