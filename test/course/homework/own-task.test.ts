import { expect, it } from 'vitest';
import { builtIn, SECOND } from '../../../src/engine/internal.ts';
import { scenesOf } from '../../../src/formats/lesson/scenes.ts';
import type { Intervention, Mode } from '../../../src/engine/internal.ts';
import {
  EMPTY_TASK_DRAFT,
  sampleThatDecidesGrade,
  makeOwnTask,
  measureTeacherRun,
  suggestedGoal,
} from '../../../src/course/homework/own-task.ts';
import { createTaskRunner } from '../../../src/worker/tasks/client.ts';
import { TASK, heal, pay, solutionAt } from './formats/class.ts';
import { openEagerWorker } from '../../ports/task-workers.ts';

const runner = createTaskRunner({ openWorker: openEagerWorker, maxWorkers: 1 });
const [cut, ...payments] = solutionAt(2 * SECOND) as [Intervention, ...Intervention[]];
const REPAIRED = [cut, ...payments, heal(7 * SECOND)];

const teacherOf = (mode: Mode, interventions: Intervention[]) => ({
  run: { ...scenesOf(TASK.source)[0]!.run, settings: [], mode, interventions },
  scenario: builtIn('mumbai')!,
  playhead: interventions.at(-1)!.at + 1,
});

it.each([
  ['one payment', 'cp', [pay('asha', 2 * SECOND)], 'asha.outcome'],
  ['a cut that is repaired', 'cp', [cut, heal(4 * SECOND)], 'largestSide'],
  ['a refused payment', 'cp', REPAIRED, 'asha.outcome'],
  ['a lost payment', 'ap', REPAIRED, 'lost'],
] as const)('the goal proposed after %s is accepted', async (_, mode, interventions, reading) => {
  const teacher = teacherOf(mode, [...interventions]);
  const goal = suggestedGoal(await measureTeacherRun(runner, teacher));
  expect(goal.reading).toBe(reading);
  const draft = { ...EMPTY_TASK_DRAFT, goals: [goal] };
  const task = await makeOwnTask(runner, teacher, draft, { language: 'en', title: 'Homework' });
  expect(task).toMatchObject({ step: 0 });
});

it('the value beside a goal is the judged one, even if the run on the map stops before it', async () => {
  const teacher = teacherOf('ap', REPAIRED);
  const measured = await measureTeacherRun(runner, teacher);
  expect(measured.own.find(({ at }) => at === teacher.playhead)!.readings['lost']).toBe(0);
  const judged = sampleThatDecidesGrade(measured, [
    { reading: 'lost', comparison: '>=', value: 1 },
  ]);
  expect(judged.readings['lost']).toBe(1);
});
