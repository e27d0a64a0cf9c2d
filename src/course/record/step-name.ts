import type { LessonIntervention } from '../../formats/lesson/types.ts';
import type { RecordedStep } from '../model.ts';
import {
  lessonActionText,
  readingName,
  replayText,
  wantedText,
} from '../lesson/views/lesson-text.ts';
import { capital } from '../../ui/wording/fault-text-context.ts';
import { interventionPhrase } from '../../ui/wording/time-phrases.ts';
import type { Recording } from './use-recording.ts';

/** Lessons name the common actions by themselves, in their reader's language. */
export function commonActionName(
  { lessonContext, scenario }: Recording,
  action: LessonIntervention,
): string | null {
  const name = lessonActionText(lessonContext, scenario, action);
  return name === lessonContext.text.actions.other ? null : name;
}

export function stepName(
  recording: Recording,
  { interventions, run, goal, duration }: RecordedStep,
): string {
  const { text, lessonContext: context } = recording;
  if (run) return replayText(context, run);
  if (goal) {
    const parts = goal.map((one) => `${readingName(context, one[0])}: ${wantedText(context, one)}`);
    return [text.task, ...parts].join(' · ');
  }
  if (interventions.length === 0) return duration > 0 ? text.wait : text.remark;
  return interventions
    .map(
      (intervention) =>
        commonActionName(recording, intervention) ??
        capital(interventionPhrase(recording, { ...intervention, at: 0 })),
    )
    .join(' · ');
}
