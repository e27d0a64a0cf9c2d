/** Checks what the answers of `i18n/questions/en.ts` say beyond what their scenes show. */
import { expect, test } from 'vitest';
import {
  NARIMAN_POINT,
  blockMessagesBetween,
  readBalanceAt,
  crashAt,
  secondsToMicros,
  payAt,
  promoteAt,
  slowDownDiskAt,
} from '../../../../src/course/content/answers/acts.ts';
import { lessonOfScript, scriptStep } from '../../../../src/course/content/answers/script.ts';
import type { SceneScript } from '../../../../src/course/content/answers/script.ts';
import type { Intervention } from '../../../../src/library.ts';
import { SEEDS, lessonAt, played, runsOf } from './played.ts';

type Setup = Pick<SceneScript, 'mode' | 'service' | 'settings' | 'leader'>;

/** On each seed, until every request has ended. */
const playedWith = (setup: Setup, ...interventions: (Intervention | Intervention[])[]) =>
  SEEDS.map((seed) => {
    const lesson = lessonOfScript('', {
      ...setup,
      shows: [],
      deeper: '',
      steps: [scriptStep(5, interventions)],
    });
    return played(runsOf(lesson, seed)[0]!.run, secondsToMicros(5));
  });
const toldWith: (...all: Parameters<typeof playedWith>) => string[] = (...all) => [
  ...new Set(playedWith(...all).flatMap(({ told }) => told.join())),
];
const PAID = ['asha correct 500'];

test('four replicas survive one failure, just as three do, and two survive none', () => {
  const toldAfter = (replicas: number, ...down: string[]) =>
    toldWith({ settings: { replicas } }, crashAt(1, ...down), payAt(2.5, 'asha'));
  expect([toldAfter(3, 'andheri'), toldAfter(4, 'andheri')]).toEqual([PAID, PAID]);
  for (const told of [toldAfter(2, 'andheri'), toldAfter(4, 'andheri', 'bkc')])
    expect(told).toEqual(['asha refused']);
});

test('QUORUM needs two of three, and ALL fails as soon as one is down', () => {
  const interventions = [crashAt(1, 'andheri'), payAt(1.8, 'asha')];
  expect(toldWith({ mode: 'tunable', settings: { replicas: 3 } }, ...interventions)).toEqual(PAID);
  expect(toldWith({ mode: 'tunable', service: { write: 'ALL' } }, ...interventions)).toEqual([
    'asha refused',
  ]);
});

test('a forced leader and an old one that is only cut off both take writes', () => {
  const { told } = playedWith(
    { service: { 'raft.members': [NARIMAN_POINT] } },
    blockMessagesBetween(2, NARIMAN_POINT, 'andheri', 'bkc', 'vashi', 'worli'),
    promoteAt('takeover', 2.5, 'bkc'),
    payAt(3, 'asha'),
    payAt(3.2, 'ravi'),
  )[0]!;
  expect(told.map((one) => one.split(' ')[2])).toEqual(['500', '500']);
});

test('the followers in a leader’s majority need not reach each other', () => {
  const interventions = [
    crashAt(2, 'andheri', 'vashi'),
    blockMessagesBetween(2, 'worli', NARIMAN_POINT),
    payAt(3, 'asha'),
  ];
  expect(toldWith({ leader: 'bkc' }, ...interventions)).toEqual(PAID);
});

test('a slow leader is replaced just as a crashed one is', () => {
  const setup = { leader: 'bkc', service: { 'raft.diskStallsLeader': true } };
  for (const { elected } of playedWith(
    setup,
    slowDownDiskAt(2, 'bkc', 2),
    payAt(2.1, 'asha'),
    readBalanceAt(4, 'ravi'),
  ))
    expect(elected.at(-1)!.host).not.toBe('bkc');
});

test('an entry of an older term is not committed although a majority holds it, and is overwritten', () => {
  const { run, until } = runsOf(lessonAt('older-term'))[0]!;
  const { notes } = played(run, until).simulation;
  const overwritten = notes.filter(({ note }) => note.kind === 'truncated');
  expect(overwritten.length).toBeGreaterThanOrEqual(3);
  const committed = notes.find(
    ({ note }) => note.kind === 'committed' && Number(note['index']) >= 2,
  );
  expect(committed?.time ?? Infinity).toBeGreaterThan(overwritten[0]!.time);
});

test('the leader that was cut off with a lock is refused for its lower term', () => {
  const { run, until } = runsOf(lessonAt('lock-holders')).at(-1)!;
  expect(played(run, until).simulation.notes.map(({ note }) => note)).toContainEqual(
    expect.objectContaining({ kind: 'refused-entries', why: 'old-term' }),
  );
});

test('counters converge to the sum of every replica’s likes', () => {
  const { run, until } = runsOf(lessonAt('crdt-result'))[0]!;
  const { simulation } = played(run, until);
  const likes = simulation.history.filter(
    ({ service, op, outcome }) => service === 'likes' && op.f === 'update' && outcome === 'ok',
  );
  const sum = (simulation.initialContent('likes', 'likes').data ?? 0) + likes.length;
  const counts = simulation.replicas.flatMap(
    ({ slot }) => simulation.held(slot, 'likes')?.data ?? [],
  );
  expect(likes.length).toBeGreaterThan(100);
  expect(counts).toEqual([sum, sum, sum]);
});
