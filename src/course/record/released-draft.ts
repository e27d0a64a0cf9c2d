/**
 * Converts a draft in the old version 1 format to a recorded demo. In such a draft, each text is
 * keyed by the time of the action that it describes. A question names only a reading (a value
 * measured in the run), so its options and its right answer are computed here by simulation.
 */
import { SWITCHABLE_MODES, OUTCOME_LITERALS, isConditionMet } from '../../engine/internal.ts';
import { LESSON_READINGS, parseLessonDraft, parseReadingName, scenesOfDemo } from '../model.ts';
import type { ReadingCondition, Micros, ReadingValue, Run } from '../../engine/internal.ts';
import type { LessonDraft, DemoQuestion, RecordedDemo, RecordedStep } from '../model.ts';
import { resolveScenarioOrThrow } from '../lesson/form.ts';
import { lessonControllerOf } from '../lesson/lessons.ts';
import { measureLessonReadings } from '../lesson/questions.ts';
import { tryOrNull } from '../../app/my-work/library.ts';
import { decodeFragment, parseRunFileText } from '../../app/persistence/documents.ts';
import { displayedDataOf } from '../../app/run/focus.ts';
import { switchRunMode } from '../../app/run/tuning.ts';
import type { App } from '../../app/state/app.ts';
import { loadWords } from '../../ui/text/load.ts';
import { readingName, requiredValueText } from '../lesson/views/lesson-text.ts';
import type { LessonTextContext } from '../lesson/views/lesson-text.ts';
import { loadLessonText } from '../lesson/views/text/load.ts';
import { EMPTY_STEP, demoOfRun } from './steps.ts';

interface Source {
  readonly run: Run;
  readonly playhead: Micros;
}

type DraftBet = NonNullable<LessonDraft['steps'][string]['bet']>;

const OPTIONS = 3;

/**
 * Parses a version 1 draft, or returns null if it is invalid. The result's `source` is the run that
 * the draft was written for. It is the run saved with the draft or else `onScreen`, and is null if
 * neither matches the draft.
 */
export function parseLegacyDraft(text: string, onScreen?: Source) {
  const {
    of,
    draft: written,
    run,
    playhead,
    fragment,
  } = tryOrNull(() => JSON.parse(text) as Record<string, unknown>) ?? {};
  const draft = parseLessonDraft(written);
  if (typeof of !== 'string' || !draft) return null;
  const saved =
    typeof fragment === 'string'
      ? decodeFragment(fragment)
      : parseRunFileText(JSON.stringify({ ...(run as object), playhead }));
  const source = [saved.ok ? saved.link : undefined, onScreen].find(
    (candidate) =>
      candidate && `${candidate.run.seed} ${candidate.run.interventions[0]?.at}` === of,
  );
  return { draft, source: source ?? null };
}

/**
 * Returns the run together with its variants. There is one variant for each consistency mode. There
 * is also one for each predefined partition, which replaces the run's first cut.
 */
function variantsOf(run: Run): readonly Run[] {
  const scenario = resolveScenarioOrThrow(run);
  const isSwitchable = displayedDataOf(scenario).settings.switchable === true;
  const modeRuns = isSwitchable
    ? SWITCHABLE_MODES.map((mode) => switchRunMode(run, mode, [], scenario.shown).run)
    : [];
  const first = run.interventions.find(({ kind }) => kind === 'cut');
  const cuts = (first ? scenario.cuts : []).map(({ fibres }) => ({
    ...run,
    interventions: run.interventions.map((intervention) =>
      intervention === first
        ? ({ kind: 'cut', at: intervention.at, fibres } as const)
        : intervention,
    ),
  }));
  return [run, ...modeRuns, ...cuts];
}

/**
 * Builds a question's options, as conditions, from `values`. The first value is the right answer.
 * Never change how these conditions are built, because saved drafts use them as the keys of their
 * feedback texts.
 */
function optionsOf(reading: string, values: readonly ReadingValue[]): readonly ReadingCondition[] {
  const [own = null] = values;
  const { unit } = LESSON_READINGS[parseReadingName(reading)!.kind];
  const choices = [
    ...(unit === 'outcome' ? OUTCOME_LITERALS : []),
    ...(unit === 'truth' ? [true, false] : []),
  ];
  const conditions = [...new Set([...values, ...choices])]
    .slice(0, OPTIONS)
    .toSorted((a, b) => String(a).localeCompare(String(b), 'en', { numeric: true }))
    .map((value): ReadingCondition => [reading, 'is', value]);
  if (conditions.length === 1) {
    if (typeof own === 'number' && own > 0) conditions.unshift([reading, '<=', own - 1]);
    conditions.push([reading, '>=', typeof own === 'number' ? own + 1 : 0]);
  }
  return conditions;
}

function questionOf(
  context: LessonTextContext,
  { reading, question, feedback: feedbackByOption }: DraftBet,
  values: readonly ReadingValue[],
): DemoQuestion {
  const conditions = optionsOf(reading, values);
  return {
    text: question.trim() || `${readingName(context, reading)}?`,
    options: conditions.map((condition) => {
      const feedback = feedbackByOption[condition.join()];
      return { label: requiredValueText(context, condition), ...(feedback && { feedback }) };
    }),
    answer: conditions.findIndex((condition) =>
      isConditionMet(condition, { [reading]: values[0] ?? null }),
    ),
  };
}

export async function convertLegacyDraft(
  app: App,
  { title, steps: written, task, closing }: LessonDraft,
  { run, playhead }: Source,
): Promise<RecordedDemo> {
  const { language } = app.store.getState();
  const { service, key } = displayedDataOf(resolveScenarioOrThrow(run));
  const context = {
    language,
    words: await loadWords(language),
    text: await loadLessonText(language),
  };
  const measure = async (reading: string, runs: readonly Run[], until: Micros) => {
    const moments = runs.map((variant) => ({ run: variant, until, shown: { service, key } }));
    const results = await measureLessonReadings(
      lessonControllerOf(app).grader.openWorker,
      [reading],
      moments,
    );
    return results.map((readings) => readings[reading] ?? null);
  };
  const demo = demoOfRun(run, undefined, (at) =>
    Boolean(written[at]?.caption.trim() || written[at]?.bet),
  );
  const steps: RecordedStep[] = [{ ...EMPTY_STEP, caption: title }];
  for (const { from, until } of scenesOfDemo(demo).slice(1)) {
    const { caption = '', bet } = written[from + 1] ?? {};
    const question =
      bet && questionOf(context, bet, await measure(bet.reading, variantsOf(run), until));
    steps.push({ ...demo.steps[steps.length]!, caption, ...(question && { question }) });
  }
  const goal: ReadingCondition[] = [];
  for (const { reading, is, to } of task?.goals ?? []) {
    const [value = null] = to === undefined ? await measure(reading, [run], playhead + 1) : [to];
    goal.push([reading, is, value]);
  }
  if (task) steps.push({ ...EMPTY_STEP, caption: task.caption, ...(goal.length > 0 && { goal }) });
  if (closing.trim() !== '') steps.push({ ...EMPTY_STEP, caption: closing });
  return { ...demo, steps };
}
