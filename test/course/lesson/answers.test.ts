// @vitest-environment happy-dom
import { expect, onTestFinished, test } from 'vitest';
import { lessonControllerOf } from '../../../src/course/lesson/lessons.ts';
import { UNFINISHED_LESSON_KEY } from '../../../src/app/persistence/saved.ts';
import { currentLessonPosition } from '../../../src/app/player/guided.ts';
import { questionIdInUrl } from '../../../src/app/routes/question-address.ts';
import type { State } from '../../../src/app/state/state.ts';
import { isTaughtBug } from '../../../src/engine/internal.ts';
import { DATABASE_MODELS } from '../../../src/course/content/answers/database-models.ts';
import { DATABASES, DATABASE_IDS } from '../../../src/course/content/answers/databases.ts';
import {
  SCRIPTED_ANSWERS,
  lessonIdOfAnswer,
  lessonOfAnswer,
  answerDurationSeconds,
} from '../../../src/course/content/answers/list.ts';
import { QUESTION_IDS } from '../../../src/course/content/answers/questions.ts';
import { INJECTABLE_BUGS } from '../../../src/engine/internal.ts';
import { SAFEGUARDS } from '../../../src/engine/safeguards/list.ts';
import { openQuestionFromUrl, openAnswer } from '../../../src/course/questions/open.ts';
import { fakeLessonWorkers } from '../../ports/task-workers.ts';
import { sample } from '../../tiers.ts';
import { openAppHarness } from '../../app/app-harness.ts';
import type { AppHarnessOptions } from '../../app/app-harness.ts';

const isStill = ({ guided, isSeeking }: State): boolean => guided?.phase === 'done' && !isSeeking;

function open(options: AppHarnessOptions = {}) {
  const harness = openAppHarness({ frameMs: 100, ...options });
  onTestFinished(() => harness.app.stop());
  lessonControllerOf(harness.app, fakeLessonWorkers().open);
  return harness;
}

test('every question, safeguard, bug with a scene and database model has an answer, at an address of its own', () => {
  const subjects = [
    ...QUESTION_IDS.map((question) => ({ question })),
    ...SAFEGUARDS.map(({ id }) => ({ safeguard: id })),
    ...INJECTABLE_BUGS.flatMap(({ name }) => (isTaughtBug(name) ? { bug: name } : [])),
    ...DATABASE_IDS.flatMap((database) =>
      Object.entries(DATABASES[database].settings).flatMap(([setting, model]) =>
        model ? { database, setting } : [],
      ),
    ),
  ];
  expect(SCRIPTED_ANSWERS.map(({ subject }) => subject)).toEqual(expect.arrayContaining(subjects));
  expect(SCRIPTED_ANSWERS.map(({ scene }) => scene)).toEqual(
    expect.arrayContaining(Object.keys(DATABASE_MODELS)),
  );
  expect(new Set(SCRIPTED_ANSWERS.map(({ id }) => id)).size).toBe(SCRIPTED_ANSWERS.length);
});

test.each(SCRIPTED_ANSWERS)(
  '$id reaches its decisive step within three presses and 15 s, and is there again after a reload',
  async (answer) => {
    const { app, state, until, address } = open();
    openAnswer({ app }, answer.subject);
    const { steps } = lessonOfAnswer(answer);
    const presses = steps.length - 1;
    for (const _ of steps.slice(1)) {
      app.player.finish();
      until(isStill);
      app.player.next();
    }
    expect(steps[state().guided!.index]!.decisive).toBe(true);
    expect(presses).toBeLessThanOrEqual(3);
    expect(answerDurationSeconds(answer.subject)).toBeLessThanOrEqual(15);
    // Share gives the address that the page has.
    expect(questionIdInUrl()).toBe(answer.id);

    app.save();
    const reloaded = open({ fragment: address.fragment });
    history.replaceState(null, '', `#${address.fragment}`);
    openQuestionFromUrl(reloaded.app, answer.id);
    await Promise.resolve();
    const place = { source: lessonIdOfAnswer(answer), step: presses };
    expect(currentLessonPosition(reloaded.state())).toMatchObject(place);
  },
);

test.each(sample(SCRIPTED_ANSWERS, ({ id }) => ['older-term', 'election-timeout'].includes(id)))(
  '$id plays for as long as its steps say, without being hurried',
  (answer) => {
    const { app, until } = open();
    openAnswer({ app }, answer.subject);
    let playedMs = until(isStill);
    for (const _ of lessonOfAnswer(answer).steps.slice(1)) {
      app.player.next();
      playedMs += until(isStill);
    }
    expect(playedMs).toBeGreaterThan(900 * answerDurationSeconds(answer.subject));
    expect(playedMs).toBeLessThanOrEqual(15_000);
  },
);

test('an answer leaves no mark of the course, and is not offered as an unfinished lesson', () => {
  const { app, until, saved, tab } = open();
  openAnswer({ app }, { question: 'conflict' });
  until(({ guided }) => guided?.phase === 'done');
  app.save();
  expect(saved.get(UNFINISHED_LESSON_KEY)).toBeUndefined();
  expect([...saved.keys(), ...tab.keys()].filter((key) => /always|conflict/.test(key))).toEqual([]);
});
