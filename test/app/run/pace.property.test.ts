// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Intervention } from '../../../src/library.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import {
  DEFAULT_PACE,
  slowMotionFactor,
  lastNonRequestInterventionTime,
  nextPace,
} from '../../../src/app/run/pace.ts';
import type { PlaybackPace, PaceInput } from '../../../src/app/run/pace.ts';
import type { Lookahead } from '../../../src/worker/shared/messages.ts';
import { forAll } from '../../for-all.ts';

const QUIET: Lookahead = {
  until: 10_000_000,
  userOperationOpen: false,
  userMessageInFlight: false,
  nextMoment: null,
  nextUserMoment: null,
};

/** Plays for `screenMs` of real time in 16 ms frames. `at` gives the inputs to `nextPace` at each simulated time. */
function play(
  pace: PlaybackPace,
  screenMs: number,
  at: (playhead: number) => Partial<PaceInput>,
): { pace: PlaybackPace; playhead: number } {
  let playhead = 0;
  for (let shown = 0; shown < screenMs; shown += 16) {
    const input: PaceInput = {
      playhead,
      lookahead: QUIET,
      changedAt: null,
      userRequestSpeed: 1 / 25,
      hasBackgroundTraffic: false,
      ...at(playhead),
    };
    pace = nextPace(pace, input, 16);
    playhead += 16_000 * pace.multiplier;
  }
  return { pace, playhead };
}

test('slow-motion playback of the Mumbai scenario runs at 1/25 speed', () => {
  expect(slowMotionFactor(mumbai)).toBe(1 / 25);
});

test('while a user’s operation is in flight, playback drops to 1/25 speed at once, without easing in', () => {
  const { playhead, pace } = play(DEFAULT_PACE, 1000, () => ({
    lookahead: { ...QUIET, userOperationOpen: true, userMessageInFlight: true },
  }));
  expect(playhead).toBeGreaterThan(38_000);
  expect(playhead).toBeLessThan(42_000);
  expect(pace.speed.reason).toBe('hand');
});

test('with background traffic, a user’s request triggers slow motion, unless the scenario’s requests take seconds', () => {
  const waiting = { lookahead: { ...QUIET, userOperationOpen: true }, hasBackgroundTraffic: true };
  expect(play(DEFAULT_PACE, 1000, () => waiting).pace.multiplier).toBe(1 / 25);
  expect(
    play(DEFAULT_PACE, 1000, () => ({ ...waiting, hasSlowRequests: true })).pace.multiplier,
  ).toBe(1);
});

test('the first simulated second after a network change plays at quarter speed', () => {
  const { playhead, pace } = play(DEFAULT_PACE, 3900, () => ({ changedAt: 0 }));
  expect(pace.speed).toMatchObject({ multiplier: 1 / 4, reason: 'aftermath' });
  expect(playhead).toBeLessThan(1_000_000);
  const later = play(DEFAULT_PACE, 5000, () => ({ changedAt: 0 }));
  expect(later.pace.speed).toMatchObject({ multiplier: 1, reason: 'calm' });
});

test('playback returns from slow motion to normal speed gradually, over 300 ms', () => {
  const slow: PlaybackPace = { ...DEFAULT_PACE, multiplier: 1 / 25 };
  expect(play(slow, 16, () => ({})).pace.multiplier).toBeLessThan(0.1);
  expect(play(slow, 320, () => ({})).pace.multiplier).toBe(1);
});

test('playback takes at most about 2.5 s of real time to reach the next scheduled event', async () => {
  await forAll(
    fc.integer({ min: 1000, max: 5_000_000 }),
    fc.boolean(),
    fc.option(fc.constant(0), { nil: null }),
    (moment, userOperationOpen, changedAt) => {
      const { playhead } = play(DEFAULT_PACE, 2500 + 300 + 160, (now) => ({
        changedAt,
        lookahead: { ...QUIET, userOperationOpen, nextMoment: now < moment ? moment : null },
      }));
      expect(playhead).toBeGreaterThanOrEqual(moment);
    },
  );
});

test('playback slows down as it approaches the next event of a request that the user made', () => {
  const moment = 1_200_000;
  const { pace, playhead } = play(DEFAULT_PACE, 1600, (now) => ({
    lookahead: { ...QUIET, nextMoment: moment, nextUserMoment: now < moment ? moment : null },
  }));
  expect(playhead).toBeLessThan(moment + 20_000);
  expect(pace.multiplier).toBeLessThan(1 / 4);
});

test('a playback speed that the user chose is never adjusted automatically', () => {
  const chosen: PlaybackPace = {
    speed: { auto: false, multiplier: 10, reason: 'chosen' },
    multiplier: 10,
    fastForward: null,
  };
  const { pace } = play(chosen, 500, () => ({
    changedAt: 0,
    lookahead: { ...QUIET, userOperationOpen: true },
  }));
  expect(pace).toEqual(chosen);
});

test('`lastNonRequestInterventionTime` returns the time of the most recent link cut or heal, and ignores client operations', () => {
  const interventions: Intervention[] = [
    { kind: 'cut', at: 10, fibres: ['harbour'] },
    { kind: 'invoke', at: 20, client: 'asha', request: { kind: 'check', key: 'wallet' } },
    { kind: 'heal', at: 30, fibres: ['harbour'] },
  ];

  expect(lastNonRequestInterventionTime(interventions, 25)).toBe(10);
  expect(lastNonRequestInterventionTime(interventions, 30)).toBe(30);
  expect(lastNonRequestInterventionTime(interventions, 5)).toBeNull();
});

test('playback fast-forwards through idle periods only when there is no background traffic', () => {
  const far = { ...QUIET, nextMoment: 20_000_000 };
  expect(play(DEFAULT_PACE, 1000, () => ({ lookahead: far })).pace.multiplier).toBeGreaterThan(4);
  expect(
    play(DEFAULT_PACE, 1000, () => ({ lookahead: far, hasBackgroundTraffic: true })).pace
      .multiplier,
  ).toBe(1);
});

test('while a client waits on a slow request and nothing is about to happen, playback runs at double speed', () => {
  const lookahead = { ...QUIET, userOperationOpen: true };
  expect(
    play(DEFAULT_PACE, 1000, () => ({ lookahead, hasSlowRequests: true })).pace.multiplier,
  ).toBe(2);
});
