import { act, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { lessonOfDemo } from '../../../src/course/model.ts';
import { gradeAnswer } from '../../../src/course/homework/formats/grade.ts';
import { buildMapModel } from '../../../src/ui/map/run/map-model.ts';
import { TASK, heal, linkOf, solutionAt } from '../homework/formats/class.ts';
import { click } from '../../ui/shell/user.ts';
import { renderLessonApp } from './render-lesson.ts';

it('homework explains cutting and the moving balance, and can be handed in unsolved', async () => {
  const page = await renderLessonApp();
  await page.start(TASK.source);
  expect(screen.getByText(/To cut cables.*Other customers are paying/)).toBeVisible();
  click(/^Asha: pay/);
  await page.settle();
  click('Hand in');
  await page.settle();
  expect(screen.getByText(/The goal is not reached yet/)).toBeVisible();
  const { value } = await screen.findByRole<HTMLInputElement>('textbox', { name: /^Link/ });
  expect(gradeAnswer({ task: TASK, answer: value })).toMatchObject({
    reason: 'goalMissed',
    actions: 1,
  });
});

it('homework is still solved on returning to it, and Hand in gives a link that passes', async () => {
  const page = await renderLessonApp();
  const open = async () => {
    await act(async () => page.app.actions.openLink(linkOf(solutionAt(2_000_000)).split('#')[1]!));
    expect(await screen.findByText('Checking your run…')).toBeVisible();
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

it('a demo shows its title once, and the lost payment on the map after a repair', async () => {
  const page = await renderLessonApp();
  const interventions = [...solutionAt(0), heal(5_000_000)].map(({ at, ...action }) => ({
    ...action,
    after: at,
  }));
  const steps = [
    { caption: '', interventions: [], duration: 0 },
    { caption: 'Repaired.', interventions, duration: 9_000_000 },
  ];
  const run = { scenario: 'mumbai', mode: 'ap', seed: 7 } as const;
  const demo = lessonOfDemo({ run, startsAt: 1_000_000, steps }, 'en', () => 'Demo');
  await page.start(demo);
  expect(screen.getAllByText('Demo')).toHaveLength(1);
  await page.start(demo, 1);
  page.skip();
  await page.settle();
  const state = { ...page.ui.state(), storyMap: { clients: [], leaderName: '' } };
  const { sideLabels } = buildMapModel(page.ui.words, state, [], true);
  expect(sideLabels.map(({ replicaCountText }) => replicaCountText)).toContain('1 payment lost');
});
