import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createSimulation } from '../../../src/engine/internal.ts';
import type { Run } from '../../../src/engine/internal.ts';
import { decodeFrame } from '../../../src/worker/shared/frame.ts';
import type { UntimedIntervention } from '../../../src/worker/shared/messages.ts';
import { RunHost } from '../../../src/worker/run/run-host.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';
import { ISLAND, simulated } from '../../engine/runs.ts';
import {
  OPENING_INTERVENTIONS,
  runWith,
  checkpointAt,
  hostOf,
  clockOf,
  hashAt,
} from '../../playground/opening/opening-run.ts';

/** The fake clock advances this many ms on every read, so that time budgets expire in the middle of work. */
const NERVOUS_MS = 0.7;

describe('stepping a run frame by frame', () => {
  for (const mode of ['cp', 'ap'] as const) {
    for (const hertz of [30, 60, 144]) {
      test(`gives the same trace hash as an uninterrupted run: ${mode} mode at ${hertz} Hz`, () => {
        const host = hostOf(runWith(mode), clockOf(NERVOUS_MS));
        for (let time = 0; time < 4_000_000; time += 1e6 / hertz) {
          host.simulateAhead(8);
          host.frame(time, 8);
        }
        expect(hashAt(host, 4_000_000)).toBe(simulated(runWith(mode), 4_000_000).prefixHash());
      });
    }
  }

  test('the trace hash at a given time does not depend on earlier frames or on the computing time allowed per frame', async () => {
    const truth = new Map<number, number>();
    const hashOf = (time: number): number => {
      const known = truth.get(time) ?? simulated(runWith('ap'), time).prefixHash();
      truth.set(time, known);
      return known;
    };
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.integer({ min: 0, max: 4_500_000 }), fc.integer({ min: 0, max: 9 })), {
          minLength: 1,
          maxLength: 8,
        }),
        (looks) => {
          const host = hostOf(runWith('ap'), clockOf(NERVOUS_MS));
          for (const [time, budget] of looks) {
            host.simulateAhead(budget);
            host.frame(time, budget);
          }
          const last = looks.at(-1)?.[0] ?? 0;
          expect(hashAt(host, last)).toBe(hashOf(last));
        },
      ),
      { numRuns: 25 },
    );
  });

  test('making interventions one by one produces the same run as scripting them in advance', () => {
    const host = hostOf(runWith('cp', []));
    for (const { at, ...intervention } of OPENING_INTERVENTIONS) {
      host.frame(at - 1, Infinity);
      expect(host.intervene(at - 1, intervention).refusal).toBeNull();
    }
    expect(host.checkpoint.run.interventions).toEqual(OPENING_INTERVENTIONS);
    expect(hashAt(host, 4_000_000)).toBe(simulated(runWith('cp'), 4_000_000).prefixHash());
  });
});

test('the worker simulates at most 5 s ahead of the playback position', () => {
  const host = hostOf(runWith('cp'));
  expect(host.simulateAhead(Infinity)).toBe(false);
  expect(host.frame(0, 0).lookahead.until).toBe(5_000_000);
  host.frame(1_000_000, 0);
  host.simulateAhead(Infinity);
  expect(host.frame(1_000_000, 0).lookahead.until).toBe(6_000_000);
});

test('if the time budget runs out before the requested time is reached, the worker returns an earlier frame', () => {
  const host = hostOf(runWith('cp'), clockOf(NERVOUS_MS));
  const { time } = decodeFrame(host.frame(60_000_000, 8).packedFrame);
  expect(time).toBeGreaterThan(0);
  expect(time).toBeLessThan(60_000_000);
});

test('seeking back to an earlier time reproduces a bit-identical animation frame', () => {
  const host = hostOf(runWith('ap'));
  const times = [10_000, 1_020_000, 1_600_000, 2_015_000, 2_430_000, 3_050_000, 3_900_000];
  const first = times.map((time) => Array.from(host.frame(time, Infinity).packedFrame));
  for (const index of [6, 0, 3, 5, 1, 4, 2]) {
    const time = times[index] ?? 0;
    const again = Array.from(host.frame(time, Infinity, new Float64Array(2000)).packedFrame);
    expect(again.slice(0, first[index]?.length ?? 0)).toEqual(first[index]);
  }
});

test('resuming from any simulation snapshot (keyframe) reproduces the same trace hash', () => {
  const run: Run = { ...runWith('ap', []), scenario: 'mumbai-island-cut' };
  const host = hostOf(run, clockOf(NERVOUS_MS));
  for (let time = 0; time <= 20_000_000; time += 2_500_000) {
    while (host.simulateAhead(50)) continue;
    host.frame(time, Infinity);
  }
  const times = host.keyframeTimes;
  expect(times.length).toBeGreaterThan(20);
  expect(times.length).toBeLessThan(50);
  const reference = createSimulation(run);
  for (const time of times) {
    reference.runUntil(time);
    expect(hashAt(host, time)).toBe(reference.prefixHash());
    reference.runUntil(time + 30_000);
    expect(hashAt(host, time + 30_000)).toBe(reference.prefixHash());
  }
});

describe('applying a user’s intervention, such as a cut, to a run in the worker', () => {
  test('an intervention creates no timeline branch if the user has not rewound', () => {
    const host = hostOf(runWith('cp', []));
    host.simulateAhead(Infinity);
    host.frame(1_200_000, Infinity);
    const { checkpoint, refusal } = host.intervene(1_200_000, { kind: 'cut', fibres: ISLAND });
    expect(refusal).toBeNull();
    expect(checkpoint.branches).toEqual([]);
    expect(checkpoint.playhead).toBe(1_200_001);
    expect(checkpoint.run.interventions).toEqual([{ kind: 'cut', at: 1_200_001, fibres: ISLAND }]);
  });

  test('an intervention made after a rewind starts a new timeline branch and keeps the old one', () => {
    const host = hostOf(runWith('cp', OPENING_INTERVENTIONS.slice(0, 2)));
    host.frame(2_500_000, Infinity);
    host.frame(1_200_000, Infinity);
    const { checkpoint } = host.intervene(1_200_000, { kind: 'cut', fibres: ['harbour'] });
    expect(checkpoint.branches).toEqual([
      {
        id: 1,
        name: null,
        run: runWith('cp', OPENING_INTERVENTIONS.slice(0, 2)),
        leftAt: 1_200_000,
        shownUntil: 2_500_000,
      },
    ]);
    expect(checkpoint.run.interventions.map(({ kind, at }) => [kind, at])).toEqual([
      ['invoke', 1_000_001],
      ['cut', 1_200_001],
    ]);
    expect(hashAt(host, 2_000_000)).toBe(simulated(checkpoint.run, 2_000_000).prefixHash());
  });

  test('an intervention that would change nothing is refused and not recorded', () => {
    const host = hostOf(runWith('cp', []));
    host.frame(1_000_000, Infinity);
    const before = host.checkpoint;
    expect(host.intervene(1_000_000, { kind: 'heal', fibres: ISLAND }).refusal).toEqual({
      kind: 'changes-nothing',
    });
    expect(host.checkpoint).toEqual(before);
    host.intervene(1_000_000, { kind: 'cut', fibres: ISLAND });
    const again = host.intervene(host.checkpoint.playhead, { kind: 'cut', fibres: ISLAND });
    expect(again.refusal).toEqual({ kind: 'changes-nothing' });
    expect(host.checkpoint.run.interventions.length).toBe(1);
  });

  test('a second intervention on the same paused frame is recorded 1 µs after the first', () => {
    const host = hostOf(runWith('cp', []));
    host.frame(1_000_000, Infinity);
    host.intervene(1_000_000, { kind: 'cut', fibres: ISLAND });
    const { checkpoint } = host.intervene(host.checkpoint.playhead, {
      kind: 'heal',
      fibres: ISLAND,
    });
    expect(checkpoint.run.interventions.map(({ kind, at }) => [kind, at])).toEqual([
      ['cut', 1_000_001],
      ['heal', 1_000_002],
    ]);
  });

  test('undoing and then redoing an intervention restores the run’s trace hash', () => {
    const host = hostOf(runWith('cp'));
    host.frame(3_500_000, Infinity);
    const hash = hashAt(host, 3_500_000);
    host.undo(3_500_000);
    expect(hashAt(host, 3_500_000)).not.toBe(hash);
    host.redo(3_500_000);
    expect(hashAt(host, 3_500_000)).toBe(hash);
  });
});

describe('undoing interventions in the worker', () => {
  test('undo removes interventions one by one without moving the playhead, and redo restores them', () => {
    const host = hostOf(runWith('ap'));
    host.frame(3_600_000, Infinity);
    for (let left = OPENING_INTERVENTIONS.length - 1; left >= 0; left--) {
      const { checkpoint, refusal } = host.undo(3_600_000);
      expect(refusal).toBeNull();
      expect(checkpoint.run.interventions).toEqual(OPENING_INTERVENTIONS.slice(0, left));
      expect(hashAt(host, 3_600_000)).toBe(
        simulated(runWith('ap', OPENING_INTERVENTIONS.slice(0, left)), 3_600_000).prefixHash(),
      );
    }
    expect(host.undo(3_600_000).refusal).toEqual({ kind: 'changes-nothing' });
    for (const _ of OPENING_INTERVENTIONS) host.redo(3_600_000);
    expect(host.redo(3_600_000).refusal).toEqual({ kind: 'changes-nothing' });
    expect(host.checkpoint.run.interventions).toEqual(OPENING_INTERVENTIONS);
    expect(hashAt(host, 3_600_000)).toBe(simulated(runWith('ap'), 3_600_000).prefixHash());
  });

  test('undo and redo switch between the original timeline and the branch that an intervention created', () => {
    const host = hostOf(runWith('ap'));
    host.frame(3_600_000, Infinity);
    host.frame(1_200_000, Infinity);
    const forked = host.intervene(1_200_000, { kind: 'cut', fibres: ['harbour'] }).checkpoint.run;
    host.frame(1_300_000, Infinity);
    for (const _ of [1, 2]) {
      const { checkpoint } = host.undo(1_300_000);
      expect(checkpoint.run).toEqual(runWith('ap'));
      expect([checkpoint.playhead, checkpoint.playedUntil]).toEqual([1_300_000, 3_600_000]);
      expect(hashAt(host, 3_600_000)).toBe(simulated(runWith('ap'), 3_600_000).prefixHash());
      expect(host.redo(1_300_000).checkpoint.run).toEqual(forked);
      expect(hashAt(host, 2_000_000)).toBe(simulated(forked, 2_000_000).prefixHash());
    }
    host.undo(1_300_000);
    expect(host.undo(1_300_000).checkpoint.run).toEqual(
      runWith('ap', OPENING_INTERVENTIONS.slice(0, -1)),
    );
  });

  test('two interventions made at the same simulated time in different timeline branches are separate undo steps', () => {
    const host = hostOf(runWith('ap', []));
    const kinds = (): string[] => host.checkpoint.run.interventions.map(({ kind }) => kind);
    const interventions: UntimedIntervention[] = [
      { kind: 'cut', fibres: ['harbour'] },
      { kind: 'crash', host: 'bkc' },
    ];
    for (const intervention of interventions) {
      host.frame(2_000_000, Infinity);
      host.intervene(2_000_000, intervention);
    }
    const seen = [kinds()];
    for (const turn of ['undo', 'undo', 'redo', 'redo'] as const) {
      host[turn](2_000_000);
      seen.push(kinds());
    }
    expect(seen).toEqual([['crash'], ['cut'], [], ['cut'], ['crash']]);
  });

  test('undo restores the original run even after many undo and redo cycles, and timeline branches do not accumulate', () => {
    const host = hostOf(runWith('ap'));
    host.frame(3_600_000, Infinity);
    host.intervene(1_200_000, { kind: 'cut', fibres: ['harbour'] });
    for (let i = 0; i < 70; i++) {
      expect(host.undo(1_300_000).checkpoint.run).toEqual(runWith('ap'));
      host.redo(1_300_000);
    }
    expect(host.checkpoint.branches.length).toBeLessThan(5);
  });

  test('a new intervention discards the undone ones, so that they cannot be redone', () => {
    const host = hostOf(runWith('ap'));
    host.frame(3_600_000, Infinity);
    host.undo(3_600_000);
    host.intervene(3_600_000, { kind: 'cut', fibres: ['airoli'] });
    expect(host.checkpoint.undone).toEqual([]);
  });
});

test('a new `RunHost` restores the same state from a checkpoint', () => {
  const first = hostOf(runWith('ap', []));
  first.frame(1_000_000, Infinity);
  first.intervene(1_000_000, { kind: 'cut', fibres: ISLAND });
  first.frame(1_700_000, Infinity);
  const second = new RunHost(first.checkpoint, { ...fullEngine, wallMs: () => 0 });
  expect(hashAt(second, 1_700_000)).toBe(hashAt(first, 1_700_000));
  expect(second.checkpoint).toEqual(first.checkpoint);
});

describe('the run summaries that the worker sends to the main thread', () => {
  test('are sent at most five times a second', () => {
    let wall = 0;
    const host = hostOf(runWith('cp'), () => wall);
    const sent: number[] = [];
    for (let time = 1_000_000; time < 3_500_000; time += 16_000) {
      wall += 16;
      if (host.frame(time, Infinity).summary) sent.push(wall);
    }
    for (const [index, at] of sent.entries()) {
      const before = sent[index - 1];
      if (before !== undefined) expect(at - before).toBeGreaterThanOrEqual(200);
    }
    expect(sent.length).toBeGreaterThan(3);
  });

  test('the summary catches up with the playback position within 200 ms after playback stops', () => {
    let wall = 0;
    const host = hostOf(runWith('cp'), () => wall);
    host.frame(1_900_000, Infinity);
    wall += 100;
    host.frame(2_900_000, Infinity);
    wall += 200;
    const { summary, isUpToDate } = host.frame(2_900_000, Infinity);
    expect(isUpToDate).toBe(true);
    expect(summary?.time).toBe(2_900_000);
    expect(summary?.groups.map(({ name }) => name)).toEqual(['south', 'north']);
    expect(summary?.cutSince).toBe(1_500_000);
    expect(summary?.cutPositions).toEqual(Object.fromEntries(ISLAND.map((fibre) => [fibre, 500])));
  });
});

test('when paused, the run summary always matches the exact playback position, whatever the frame rate', () => {
  for (const gap of [16, 90, 200, 250, 500, 990]) {
    let wall = 0;
    const host = hostOf(runWith('cp', []), () => wall);
    let time = 5_000_000;
    let summaryTime = 0;
    let isUpToDate = false;
    const show = (): void => {
      wall += gap;
      const answer = host.frame(time, Infinity);
      summaryTime = answer.summary?.time ?? summaryTime;
      ({ isUpToDate } = answer);
    };
    for (let i = 0; i < 12; i++) {
      time += 7_000;
      show();
    }
    for (let i = 0; i < 80; i++) show();
    expect(isUpToDate).toBe(true);
    expect(summaryTime).toBe(time);
  }
});

test('the balance that a client displays changes only when the client receives a reply', () => {
  let wall = 0;
  const host = hostOf(runWith('ap'), () => wall);
  const phonesAt = (time: number): unknown => {
    wall += 1000;
    const { summary } = host.frame(time, Infinity);
    return summary?.phones.map(({ client, balance, staleFor }) => [
      client,
      balance,
      staleFor !== null,
    ]);
  };
  expect(phonesAt(900_000)).toEqual([
    ['asha', 600, false],
    ['ravi', 600, false],
  ]);
  expect(phonesAt(1_400_000)).toEqual([
    ['asha', 500, false],
    ['ravi', 600, true],
  ]);
  expect(phonesAt(2_390_000)).toEqual([
    ['asha', 100, false],
    ['ravi', 600, true],
  ]);
});

test('replacing a run’s interventions in the worker gives the same trace hash as simulating the new run from scratch', async () => {
  const all = runWith('ap').interventions;
  const kept = fc.subarray([...all]);
  const moment = fc.integer({ min: 0, max: 4_500_000 });
  await fc.assert(
    fc.property(kept, kept, moment, moment, (before, after, from, to) => {
      const run = { ...runWith('ap'), interventions: after };
      const host = hostOf({ ...run, interventions: before }, clockOf(NERVOUS_MS));
      host.frame(from, Infinity);
      expect(host.canReuseFor(run)).toBe(true);
      expect(host.canReuseFor({ ...run, seed: run.seed + 1 })).toBe(false);
      const checkpoint = { ...checkpointAt(run), playhead: to, playedUntil: to };
      host.switchToCheckpoint(checkpoint);
      expect(host.checkpoint).toEqual(checkpoint);
      expect(hashAt(host, to)).toBe(simulated(run, to).prefixHash());
      host.simulateAhead(Infinity);
      expect(hashAt(host, to + 500_000)).toBe(simulated(run, to + 500_000).prefixHash());
    }),
    { numRuns: 25 },
  );
});
