/**
 * Converts a run's story to a recorded demo, so that the user can edit the wording before sharing
 * it. A story is the list of captions that the app generates for a run.
 */
import { SECOND } from '../../engine/internal.ts';
import { LESSON_LIMITS } from '../../formats/lesson/types.ts';
import { isEqualIgnoringKeyOrder } from '../../formats/lesson/exercise-rules.ts';
import { isPlayableDemo } from '../model.ts';
import type { Micros } from '../../engine/internal.ts';
import type { RecordedDemo, RecordedStep } from '../model.ts';
import type { App } from '../../app/state/app.ts';
import type { CaptionedStory } from '../../ui/kit/feature.ts';
import { recorderOf } from './recorder.ts';
import { EMPTY_STEP, changedRunFields, stepOfInterventions } from './steps.ts';

/**
 * The longest wait between a step's last action and its caption. A caption that comes later than
 * this gets its own step, so that playback skips the wait.
 */
const MAX_CAPTION_WAIT: Micros = 8 * SECOND;

/** Joins the sentences into as few captions as the length limit allows. */
function captionsOf(sentences: readonly string[]): string[] {
  const captions: string[] = [];
  for (const sentence of sentences) {
    const longer = `${captions.at(-1)} ${sentence}`;
    if (captions.length > 0 && longer.length <= LESSON_LIMITS.text) captions.splice(-1, 1, longer);
    else captions.push(sentence.slice(0, LESSON_LIMITS.text));
  }
  return captions;
}

/**
 * Builds a demo that replays exactly the story's run. Each caption appears at the end of the time
 * span ("stretch") that it describes.
 */
export function demoOfStory({
  run: source,
  shown,
  title,
  stretches,
}: CaptionedStory): RecordedDemo {
  const { interventions, engineRevision: _, ...run } = source;
  const startsAt = Math.min(stretches[0]!.until, (interventions[0]?.at ?? Infinity) - 1);
  const steps: RecordedStep[] = [{ ...EMPTY_STEP, caption: title }];
  let clock = startsAt;
  for (const { until, sentences, replay } of stretches) {
    const first = steps.length;
    const due = interventions.filter(({ at }) => at > clock && at <= until);
    while (due.length > 0) {
      const acts = due.splice(0, LESSON_LIMITS.interventions);
      const step = stepOfInterventions(acts);
      // Start the step 1 µs before its first action, because a lesson delays each action by 1 µs.
      const start = acts[0]!.at - 1;
      const latest = due[0] ? due[0].at - 1 : until;
      const end = latest - acts.at(-1)!.at > MAX_CAPTION_WAIT ? start + step.duration : latest;
      steps.push({ ...step, delay: start - clock, duration: end - start });
      clock = end;
    }
    if (clock < until || steps.length === first) {
      const duration = Math.min(SECOND, until - clock);
      const isReplayed = replay && isEqualIgnoringKeyOrder(replay.interventions, interventions);
      const fields = isReplayed ? changedRunFields(source, replay) : null;
      const delay = until - clock - duration;
      steps.push({ ...EMPTY_STEP, delay, duration, ...(fields && { run: fields }) });
      clock = until;
    }
    const [caption = '', ...more] = captionsOf(sentences);
    steps.push(
      { ...steps.pop()!, caption },
      ...more.map((extraCaption) => ({ ...EMPTY_STEP, caption: extraCaption })),
    );
  }
  return { run, startsAt, ...(shown && { shown }), steps };
}

export function openStoryInRecorder(app: App, story: CaptionedStory): 'tooLong' | null {
  const demo = demoOfStory(story);
  if (demo.steps.length > LESSON_LIMITS.steps || !isPlayableDemo(demo)) return 'tooLong';
  recorderOf(app).open(demo, undefined, 1);
  return null;
}
