/**
 * Converts the demo that is being recorded to a lesson. The conversion is synchronous and needs no
 * simulation, so the share link always matches the editor.
 */
import { LESSON_LIMITS } from '../../formats/lesson/types.ts';
import { parseLesson, lessonOfDemo } from '../model.ts';
import type { Lesson } from '../../formats/lesson/types.ts';
import type { DemoQuestion } from '../model.ts';
import { lessonControllerOf } from '../lesson/lessons.ts';
import { problemText } from '../../ui/text/problems.ts';
import { commonActionName, stepName } from './step-name.ts';
import type { Recording } from './use-recording.ts';

type Published =
  | { readonly lesson: Lesson }
  | { readonly lesson: null; readonly problem: string; readonly step?: number };

function missingPart({ text, options, answer }: DemoQuestion) {
  if (text.trim() === '') return 'text';
  if (options.some(({ label }) => label.trim() === '')) return 'option';
  return answer === null ? 'answer' : null;
}

export const tooManyStepsMessage = ({ demo, text }: Recording): string | null =>
  demo.steps.length > LESSON_LIMITS.steps ? text.tooMany({ maxSteps: LESSON_LIMITS.steps }) : null;

/** Returns the demo as a lesson, or a message that says why it cannot be shared yet. */
export function buildDemoLesson(recording: Recording): Published {
  const { demo, text, problems, lessonContext } = recording;
  const problem = demo.steps.length === 1 ? text.noSteps : tooManyStepsMessage(recording);
  if (problem !== null) return { lesson: null, problem };
  for (const [step, { question }] of demo.steps.entries()) {
    const part = question && missingPart(question);
    if (part)
      return {
        lesson: null,
        step,
        problem: `${text.step({ step: step + 1 })}: ${text.missing[part]}`,
      };
  }
  const parsed = parseLesson(
    lessonOfDemo(demo, lessonContext.language, (step, index) => {
      if (index === 0) return text.untitled;
      const { run, interventions } = step;
      const isCommon =
        interventions.length > 0 &&
        interventions.every((intervention) => commonActionName(recording, intervention));
      return run || isCommon ? '' : stepName(recording, step);
    }),
  );
  if (parsed.ok) return { lesson: parsed.value };
  return {
    lesson: null,
    problem: problemText(problems, { ...parsed.problem, field: parsed.problem.path }),
  };
}

/**
 * Plays the demo as its viewers will see it. If the demo is incomplete, opens the share panel
 * instead, which explains what is missing.
 */
export function previewDemo(recording: Recording): void {
  const { app, recorder } = recording;
  const { lesson } = buildDemoLesson(recording);
  if (lesson) lessonControllerOf(app).preview(lesson, () => recorder.show());
  else app.actions.openPanel('share-demo');
}
