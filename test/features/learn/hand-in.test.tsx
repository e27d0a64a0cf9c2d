import { act, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { gradeAnswer } from '../../../src/formats/homework/grade.ts';
import { TASK, linkOf, solutionAt } from '../../formats/homework/class.ts';
import { click } from '../../shell/user.ts';
import { renderLessonApp } from './render-lesson.ts';

it('homework explains cutting and the moving balance, and gives no link until it is solved', async () => {
  const page = await renderLessonApp();
  await page.start(TASK.source);
  expect(screen.getByText(/To cut cables.*Other customers are paying/)).toBeVisible();
  click('Hand in');
  await page.settle();
  expect(screen.getByText(/Not solved yet/)).toBeVisible();
  expect(screen.queryByRole('textbox')).toBeNull();
});

it('homework is still solved on returning to it, and Hand in gives a link that passes', async () => {
  const page = await renderLessonApp();
  const open = async () => {
    act(() => page.app.actions.openLink(linkOf(solutionAt(2_000_000)).split('#')[1]!));
    await page.settle();
    await page.settle();
  };
  await open();
  click('Leave lesson');
  await page.settle();
  await open();
  expect(screen.getByText('Solved.')).toBeVisible();
  click('Hand in');
  await page.settle();
  expect(screen.getByText(/send it to your teacher/)).toBeVisible();
  expect(screen.queryByText('All lessons')).toBeNull();
  const { value } = await screen.findByRole<HTMLInputElement>('textbox', { name: /^Link/ });
  expect(gradeAnswer({ task: TASK, answer: value }).reason).toBe('goalReached');
});
