import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import type { Lesson } from '../../../src/engine/index.ts';
import { FinishedLessons } from '../../../src/app/lesson/finished.ts';
import { BEGINNER_PATH, builtInLesson } from '../../../src/app/lesson/talks.ts';
import { renderLessonApp } from './render-lesson.ts';
import { click, find } from '../../shell/user.ts';
import { inLesson } from '../../../src/app/player/guided.ts';

const lastStepOf = (lesson: Lesson) => lesson.steps.length - 1;
import { BLOCKED_STORAGE } from '../../ports/storage.ts';

describe('the beginner’s sequence of lessons', () => {
  const [first, second, third] = BEGINNER_PATH as [Lesson, Lesson, Lesson];

  it('resumes at the first unfinished lesson', async () => {
    const { app, now, settle, start } = await renderLessonApp();
    await start(first, lastStepOf(first));
    await start(second);
    await start(third, lastStepOf(third), 20);
    act(() => app.actions.openPanel('learn'));
    expect(await find.page('Learn')).toHaveTextContent('1 of 3 seen, 0 solved');
    const ticked = screen.getAllByRole('button', { name: /Seen, with a question or task left/ });
    expect(ticked.map(({ textContent }) => /\d+/.exec(textContent)?.[0])).toEqual(['1']);
    const afterReload = new FinishedLessons(app.storage);
    expect(BEGINNER_PATH.map((lesson) => afterReload.has(lesson))).toEqual([true, false, false]);
    click(/^Start here/);
    await settle();
    expect(now()).toMatchObject({ lesson: second, stepIndex: 0 });
  });

  it('is solved only by answering the question and doing the task oneself', async () => {
    const { app, settle, skip, start } = await renderLessonApp();
    const isSolved = () => new FinishedLessons(app.storage).isSolved(first);
    await start(first, 3);
    click('Just show me');
    await settle();
    skip();
    expect(screen.getByText(/The run says/)).toBeVisible();
    expect(app.storage.getItem('cap-local-solved-refuse-3')).toBeNull();
    await start(first, 3);
    click(/Both/);
    click('Show the result');
    await settle();
    skip();
    await start(first, 4);
    click('Show a solution');
    await settle();
    click('Skip ahead');
    await settle();
    await settle();
    expect(screen.getByText('This solution reaches the goal.')).toBeVisible();
    expect(isSolved()).toBe(false);
    await start(first, 4);
    for (const side of ['South Mumbai', 'Navi Mumbai']) {
      click(`Cut off: ${side}`);
      await settle();
    }
    expect(isSolved()).toBe(true);
    act(() => app.actions.openPanel('learn'));
    expect(await find.page('Learn')).toHaveTextContent('1 of 3 seen, 1 solved');
  });

  it('takes the cut that a caption asks for from the map, and no other', async () => {
    const { app, ui, now, settle, start } = await renderLessonApp();
    await start(second);
    act(() => app.actions.cut(['coast-road']));
    await settle();
    expect(screen.getAllByText(/Cut only the glowing cables/)[0]).toBeVisible();
    expect(now()).toMatchObject({ stepIndex: 0, phase: 'waiting' });
    act(() => app.actions.cut(['harbour']));
    ui.until(({ summary }) => summary.groups.length === 2);
    expect(ui.state().summary.groups.map(({ name }) => name)).toEqual(['south', 'north']);
  });

  it('keeps progress in memory when browser storage is blocked', () => {
    const finished = new FinishedLessons(BLOCKED_STORAGE);
    finished.recordStep({ lesson: first, stepIndex: lastStepOf(first) }, 0);
    expect([finished.has(first), finished.has(second)]).toEqual([true, false]);
  });

  it.each([
    [
      'Try the interview questions',
      { panel: 'interview', guided: { step: { lessonPlace: { source: 'likes' } } } },
    ],
    [
      /^Next lesson/,
      { panel: null, guided: { step: { lessonPlace: { source: 'boards', step: 0 } } } },
    ],
  ])(
    'ends with a recap whose buttons lead on to the next lesson or to interview practice: %s',
    async (name, then) => {
      const { ui, settle, start } = await renderLessonApp();
      await start(third, lastStepOf(third));
      click('Recap');
      const recap = within(await find.dialog('Recap'));
      fireEvent.click(recap.getByRole('button', { name }));
      await settle();
      expect(ui.state()).toMatchObject(then);
    },
  );
});

describe('a short URL of the form #<lesson id>-<step number>', () => {
  it.each(['pending-4', 'Pending-4'])(
    '#%s opens that step’s exercise, still unsolved',
    async (fragment) => {
      const { ui, now } = await renderLessonApp({ fragment });
      expect(now()).toMatchObject({
        lesson: builtInLesson('pending'),
        stepIndex: 3,
        solution: null,
      });
      expect(now().latestJudgement?.conduct.foul).toBeNull();
      expect(ui.state().notice).toBeNull();
    },
  );

  it.each(['pending-0', 'pending-99', 'later-1'])(
    '#%s is rejected because no such lesson step exists',
    async (fragment) => {
      const { ui } = await renderLessonApp({ fragment });
      expect(inLesson(ui.state())).toBe(false);
      expect(ui.state().notice?.key).toBe('link');
    },
  );
});
