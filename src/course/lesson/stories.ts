/**
 * Connects lessons to the whiteboard, where the user advances a run by hand, one event at a time. A
 * "story" is a short lesson that was made from a whiteboard run. If a story shows the same
 * situation as another lesson, that lesson links to the story.
 */
import { courseItemOfLesson } from '../content/classics/guided.ts';
import {
  WHITEBOARD_STORIES,
  STORY_BY_ANSWER_SCENE,
  STORY_BY_CLASSIC_SCENE,
} from '../content/stories/index.ts';
import { scenesOf } from '../../formats/lesson/scenes.ts';
import type { Run } from '../../engine/internal.ts';
import { WHITEBOARD_PANEL_ID } from '../../app/state/board.ts';
import { hasPanel } from '../../app/state/panels.ts';
import { scriptedAnswerOf, builtInLesson } from './talks.ts';
import type { LessonStepRef } from './talks.ts';

/**
 * Returns the whiteboard run that "Try it yourself" opens from this step, or undefined if there is
 * none. A story has such a run at every step, and other lessons only at their last step.
 */
export function whiteboardRunForStep({ lesson, stepIndex }: LessonStepRef): Run | undefined {
  if (!hasPanel(WHITEBOARD_PANEL_ID) || builtInLesson(lesson.id) !== lesson) return undefined;
  if (WHITEBOARD_STORIES.includes(lesson)) return scenesOf(lesson)[stepIndex]!.run;
  if (stepIndex < lesson.steps.length - 1) return undefined;
  const answer = scriptedAnswerOf(lesson);
  // Find the whiteboard story that belongs to this lesson. An `Answer` is a short demonstration of
  // a common question, a safeguard or a bug. Only those about a question have a story. For the
  // others, the user stays in the lesson's run, and can switch the safeguard or bug on and off
  // there.
  const id = answer
    ? 'question' in answer.subject && STORY_BY_ANSWER_SCENE[answer.scene]
    : STORY_BY_CLASSIC_SCENE[courseItemOfLesson(lesson).id];
  return id ? scenesOf(builtInLesson(id)!).at(-1)!.run : undefined;
}
