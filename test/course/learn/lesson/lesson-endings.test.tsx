import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { LESSONS } from '../../../../src/course/content/lessons/index.ts';
import { areAllConditionsMet, readingNamesIn } from '../../../../src/engine/internal.ts';
import { LessonEvaluator } from '../../../../src/course/model.ts';
import type { Lesson } from '../../../../src/formats/lesson/types.ts';
import { dialForStep } from '../../../../src/course/lesson/lesson-dials.ts';
import { builtInLesson } from '../../../../src/course/lesson/talks.ts';
import solutions from '../../content/lessons/solutions.json' with { type: 'json' };
import { click, get } from '../../../ui/shell/user.ts';
import { lessonMainButton, renderLessonApp } from '../render-lesson.ts';
import { sample } from '../../../tiers.ts';

type LessonApp = Awaited<ReturnType<typeof renderLessonApp>>;

/** Judges the caption by the run and the moment that are on screen, whatever the lesson meant to show. */
function expectEvidence({ ui, now }: LessonApp): void {
  const { lesson, stepIndex, scenes } = now();
  const { assertions = [] } = lesson!.steps[stepIndex]!;
  const { run, summary } = ui.state();
  const { shown, before } = scenes[stepIndex]!;
  const readings = new LessonEvaluator().read(
    readingNamesIn(assertions),
    { run, until: summary.time, shown },
    before,
  );
  expect(assertions).not.toEqual([]);
  expect(areAllConditionsMet(assertions, readings), JSON.stringify(readings)).toBe(true);
}

async function press({ settle }: LessonApp): Promise<void> {
  fireEvent.click(lessonMainButton());
  await settle();
  await settle();
}

async function showSolution(page: LessonApp): Promise<void> {
  expect(lessonMainButton()).toHaveTextContent('Show a solution');
  click('Show a solution');
  await page.settle();
  if (lessonMainButton().textContent === 'Skip ahead') await press(page);
  await page.settle();
  expect(screen.getByText('This solution reaches the goal.')).toBeVisible();
  expect(screen.queryByText('Link to my solution')).toBeNull();
}

async function walkToEnd(page: LessonApp, lesson: Lesson): Promise<void> {
  for (let presses = 0; presses < 20 && page.now().stepIndex < lesson.steps.length - 1; presses++) {
    page.skip();
    await page.settle();
    const { exercise, caption } = lesson.steps[page.now().stepIndex]!;
    if (caption === 'afterwards') expectEvidence(page);
    if (exercise?.solution && !page.now().solution) await showSolution(page);
    if (page.now().stepIndex < lesson.steps.length - 1) await press(page);
  }
  if (dialForStep(lesson, lesson.steps.length - 1)) {
    await page.settle();
    return expect(await screen.findByRole('slider')).toBeEnabled();
  }
  expectEvidence(page);
  const rows = within(screen.getByRole('table', { name: 'In the run on the map' })).getAllByRole(
    'row',
  );
  expect(rows).toHaveLength(readingNamesIn(lesson.steps.at(-1)!.assertions!).length);
}

// The likes take as long as all other lessons together.
for (const lesson of sample(LESSONS, ({ id }) => id !== 'likes')) {
  it(`the lesson ${lesson.id} ends above its evidence, with its tasks shown and solved`, async () => {
    const page = await renderLessonApp();
    const firstTask = Math.max(
      0,
      lesson.steps.findIndex(({ exercise }) => exercise),
    );
    await page.start(lesson, firstTask);
    await walkToEnd(page, lesson);
    const solved = Object.entries(solutions).findLast(([name]) => name.startsWith(`${lesson.id} `));
    if (!solved) return;
    act(() => page.app.actions.openLink(solved[1]));
    await page.settle();
    await page.settle();
    expect(screen.getByText('Solved.')).toBeVisible();
    await walkToEnd(page, lesson);
  });
}

it.each(['Just show me', 'Try all 6'])(
  'the CAP theorem stands above a violation after “%s”',
  async (button) => {
    const page = await renderLessonApp();
    await page.start(builtInLesson('beat')!, 4);
    click(button);
    await page.settle();
    expect(screen.getByText(page.text.desk.none)).toBeVisible();
    expect(page.now().shownProofRun).toMatchObject({ pays: false });
    await press(page);
    expect(await screen.findByRole('region', { name: 'Consistency' })).toHaveTextContent(
      'Not linearizable',
    );
    expect(get.button('Lesson menu: Step 6 of 6')).toBeVisible();
  },
);

it('a solution plays to its end by itself, and starting again gives the task back', async () => {
  const page = await renderLessonApp();
  await page.start(builtInLesson('always')!, 5);
  click('Show a solution');
  page.ui.until(({ playhead, guided }) => playhead === guided?.stopAt);
  await page.settle();
  expect(screen.getByText('This solution reaches the goal.')).toBeVisible();
  expect(get.region(/^Asha/)).toHaveTextContent(/Paid ₹100 left asked 0\.\d\ss ago/);
  click('Start again');
  await page.settle();
  expect(page.ui.state().run.interventions).toEqual([]);
  expect(lessonMainButton()).toHaveTextContent('Show a solution');
  expect(get.region(/^Asha/)).not.toHaveTextContent('Paid');
});
