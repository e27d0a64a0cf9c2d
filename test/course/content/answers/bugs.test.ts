import { expect, test } from 'vitest';
import { INJECTABLE_BUGS } from '../../../../src/engine/internal.ts';
import type { Scene } from '../../../../src/formats/lesson/scenes.ts';
import { isTaughtBug } from '../../../../src/engine/internal.ts';
import { lessonAt, played, runsOf } from './played.ts';
import { stateAt } from '../../../app/run/free-play.ts';

const SCRIPTED = INJECTABLE_BUGS.map(({ name }) => name).filter((name) => isTaughtBug(name));

function harmsIn({ outcomes, elected }: ReturnType<typeof played>): number {
  const secondLeaders = elected.length - new Set(elected.map(({ term }) => term)).size;
  return outcomes.anomalies + secondLeaders;
}

test.each(SCRIPTED)(
  'the scene of %s has an anomaly or two leaders of one term only with the bug, on ten seeds',
  (name) => {
    for (let seed = 1; seed <= 10; seed++) {
      const [first, { run: broken, until }] = runsOf(lessonAt(`bug-${name}`), seed) as [
        Scene,
        Scene,
      ];
      expect(broken.settings.map(({ value }) => value)).toContain(name);
      expect(harmsIn(played(broken, until))).toBeGreaterThan(0);
      const sound = played(first.run, until);
      expect(harmsIn(sound)).toBe(0);
      if (sound.requests.length > 0) expect(sound.outcomes.correct).toBeGreaterThan(0);
    }
  },
);

test('the unpersisted vote’s run ends with the double vote that the map marks', () => {
  const { run, until } = runsOf(lessonAt('bug-vote-not-persisted'))[1]!;
  expect(stateAt(run, until).summary.doubleVote).toMatchObject({ host: 'bkc', term: 1 });
});
