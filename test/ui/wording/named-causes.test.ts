/** The playground's words for what happened, against what the run shows. */
import { expect, test } from 'vitest';
import type { Run } from '../../../src/library.ts';
import { en } from '../../../src/ui/text/en.ts';
import { windowLabelNamingCrash } from '../../../src/ui/wording/outcomes.ts';
import { ISLAND, SECOND, check, pay, runOf } from '../../engine/runs.ts';
import { PLAYGROUND, after, stateAt } from '../../app/run/free-play.ts';

const labelAt = (run: Run, time: number): string =>
  windowLabelNamingCrash(en, stateAt(run, time).summary.outcomes.window);

test('a figure’s label names the stretch that it counts', () => {
  const run: Run = {
    ...PLAYGROUND,
    interventions: [
      { kind: 'cut', at: 2 * SECOND, fibres: ISLAND },
      { kind: 'crash', at: 8 * SECOND, host: 'bkc' },
      { kind: 'heal', at: 10 * SECOND, fibres: ISLAND },
      { kind: 'restart', at: 10 * SECOND, host: 'bkc' },
    ],
  };
  expect([7, 9, 15].map((second) => labelAt(run, second * SECOND))).toEqual([
    'During the partition',
    'Since BKC crashed',
    'While BKC was down',
  ]);
});

test('a later part of a partition is labelled by its time', () => {
  const interventions: Run['interventions'] = [
    { kind: 'cut', at: 2 * SECOND, fibres: ISLAND },
    { kind: 'cut', at: 4 * SECOND, fibres: ['coast-road'] },
  ];
  expect(labelAt({ ...PLAYGROUND, interventions }, 5 * SECOND)).toBe(
    en.outcomes.window.since({ startTime: 4 * SECOND }),
  );
});

test('a promoted leader won no vote', () => {
  const down = after(PLAYGROUND, 2 * SECOND, { kind: 'cut', fibres: ISLAND });
  const run = after(down, 4 * SECOND, { kind: 'takeover', service: 'main', host: 'worli' });
  const alone = after(run, 4 * SECOND + 10, { kind: 'crash', host: 'bkc' });
  expect(stateAt(alone, 5 * SECOND).summary.ballots).toEqual([]);
});

test('a promotion over a leader that still leads is no outage', () => {
  const run = after(PLAYGROUND, 4 * SECOND, { kind: 'takeover', service: 'main', host: 'worli' });
  expect(stateAt(run, 5 * SECOND).summary.leader).toBe('worli');
  expect(stateAt(run, 5 * SECOND).summary.leaderless).toBeUndefined();
});

test('a phone’s read is marked only if it was stale when it was answered', () => {
  const run = runOf({
    mode: 'ap',
    interventions: [
      { kind: 'cut', at: SECOND, fibres: ISLAND },
      check(2 * SECOND, 'ravi'),
      pay(3 * SECOND, 'asha', 400),
      check(5 * SECOND, 'ravi'),
      check(5 * SECOND, 'asha'),
    ],
  });
  const markedAt = (time: number) =>
    stateAt(run, time).summary.phones.flatMap(({ client, judged }) =>
      judged?.outcome === 'staleRead' ? client : [],
    );
  expect([markedAt(4 * SECOND), markedAt(6 * SECOND)]).toEqual([[], ['ravi']]);
});
