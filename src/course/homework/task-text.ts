import { WHITEBOARD_PANEL_ID } from '../../app/state/board.ts';
import { resolveLesson } from './formats/task.ts';
import type { HomeworkTask } from './formats/task.ts';
import { panelTitle } from '../../ui/kit/registry.ts';
import {
  lessonTextOf,
  readingName,
  lessonTitle,
  requiredValueText,
} from '../lesson/views/lesson-text.ts';
import type { HomeworkTextProps } from './props.ts';

export function describeTask(
  { text, lessonText, puzzleText }: HomeworkTextProps,
  task: HomeworkTask,
) {
  if ('puzzle' in task) {
    const { title, task: goal } = puzzleText.puzzles[task.puzzle];
    return { title, goal, origin: panelTitle(WHITEBOARD_PANEL_ID, lessonText.language) };
  }
  if ('challenge' in task) {
    const { titles, summaries } = text.challenges;
    return {
      title: titles[task.challenge],
      goal: summaries[task.challenge],
      origin: panelTitle('code', lessonText.language),
    };
  }
  const lesson = resolveLesson(task);
  const { caption, exercise } = lesson.steps[task.step]!;
  const goal = exercise!.goal
    .map(
      (condition) =>
        `${readingName(lessonText, condition[0])}: ${requiredValueText(lessonText, condition)}`,
    )
    .join(' · ');
  const instruction = lessonTextOf(lessonText, lesson, caption);
  // Use the goal as the title if the instruction is missing or has placeholders, which are filled
  // in only while the lesson plays.
  const title = instruction === null || /\{[\w.-]+\}/.test(instruction) ? goal : instruction;
  return { title, goal, origin: lessonTitle(lessonText, lesson) };
}
