/**
 * Turns a run and a teacher's notes into a lesson with a quiz. The wrong answers come from replaying the run under
 * other modes and partitions.
 */
import {
  MODES,
  OUTCOMES,
  LESSON_READINGS,
  allMet,
  isMet,
  parseLesson,
  readingOf,
} from '../../../engine/index.ts';
import type {
  Condition,
  Intervention,
  Lesson,
  LessonDraft,
  LessonStep,
  Micros,
  Parsed,
  ReadingValue,
  LessonReadings,
  Run,
  RunMoment,
} from '../../../engine/index.ts';
import type { OpenTaskWorker } from '../../../engine/internal.ts';
import { focusOf } from '../../../app/run/focus.ts';
import { RUN_END } from '../../../app/run/pacing.ts';
import { switched } from '../../../app/run/tuning.ts';
import type { Language } from '../../../engine/internal.ts';
import type { State } from '../../../app/state/state.ts';
import { readingsOf } from '../../../app/lesson/questions.ts';

export type LessonSourceRun = Pick<State, 'run' | 'scenario' | 'playhead'>;

/** Interventions that share a timestamp. */
export interface InterventionGroup {
  readonly at: Micros;
  readonly interventions: readonly Intervention[];
}

interface PredictionOption {
  readonly id: string;
  readonly condition: Condition;
  readonly isRight: boolean;
}

export interface MadeLesson {
  readonly lesson: Parsed<Lesson>;
  /** Answer options, keyed by the time of the intervention that the question is about. */
  readonly options: Readonly<Record<Micros, readonly PredictionOption[]>>;
  /** The values of the exercise's goal metrics in the lesson author's own run. */
  readonly authorReadings: LessonReadings;
  readonly exerciseStatus: 'sound' | 'unsolved' | 'solvedAtStart' | 'nothing';
}

export const LESSON_GOALS_MAX = 3;
const OPTIONS = 3;
const OF_RUN = [
  'contradictions',
  'lost',
  'stale',
  'agree',
  'largestSide',
  'deciding',
  'write.p50Ms',
];
/**
 * Minimum simulated time that a lesson keeps playing after a request. It exceeds the client's deadline, so the request
 * has time to end.
 */
export const SHORTEST_END: Micros = 1_200_000;
/** A lesson skips any idle time beyond this limit after an intervention. */
const LONGEST_WAIT: Micros = 4_000_000;

export const interventionGroups = ({ interventions }: Run): readonly InterventionGroup[] =>
  [...new Set(interventions.map(({ at }) => at))].map((at) => ({
    at,
    interventions: interventions.filter((intervention) => intervention.at === at),
  }));

/**
 * Lists the outcomes that a lesson can ask the learner to predict: the reply to each request sent at or after `from`,
 * followed by the run's metrics.
 */
export function subjectsOf({ run, scenario }: LessonSourceRun, from: Micros): readonly string[] {
  const asked = run.interventions.flatMap((intervention) =>
    intervention.kind === 'invoke' && intervention.at >= from
      ? [`${intervention.client}.${intervention.act.kind === 'check' ? 'sees' : 'says'}`]
      : [],
  );
  const { service, settings, valueKind } = focusOf(scenario);
  const ofPhones =
    valueKind === 'rupees' ? ['says', 'sees', 'told', 'taken', 'waitedMs'] : ['says', 'sees'];
  const phones = scenario.clients.filter((one) => one.service === service && one.key !== undefined);
  return [
    ...new Set([
      ...asked,
      ...settings.hosts.map((host) => `${host}.shows`),
      ...phones.flatMap(({ id }) => ofPhones.map((kind) => `${id}.${kind}`)),
      ...OF_RUN,
    ]),
  ];
}

/** All possible values of a metric, or null if it is numeric. */
export function choicesOf(name: string): readonly ReadingValue[] | null {
  const { unit } = LESSON_READINGS[readingOf(name)!.kind];
  if (unit === 'outcome') return OUTCOMES;
  return unit === 'truth' ? [true, false] : null;
}

/**
 * Returns the run and its variants: the same run in each consistency mode, and with its first cut replaced by each
 * predefined partition.
 */
function variantsOf({ run, scenario }: LessonSourceRun): readonly Run[] {
  const isSwitchable = focusOf(scenario).settings.switchable === true;
  const modeRuns = isSwitchable
    ? MODES.map((mode) => switched(run, mode, [], scenario.shown).run)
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

/** Builds a metric's multiple-choice answers. They are sorted so that the right one is not always first. */
function optionsOf(reading: string, values: readonly ReadingValue[]): readonly PredictionOption[] {
  const [own = null] = values;
  const known = [...new Set([...values, ...(choicesOf(reading) ?? [])])].slice(0, OPTIONS);
  const sorted = known.toSorted((a, b) =>
    String(a).localeCompare(String(b), 'en', { numeric: true }),
  );
  const conditions = sorted.map((value): Condition => [reading, 'is', value]);
  if (known.length === 1) {
    // There are no wrong answers to offer, so use "less than" and "more than" the right answer.
    if (typeof own === 'number' && own > 0) conditions.unshift([reading, '<=', own - 1]);
    conditions.push([reading, '>=', typeof own === 'number' ? own + 1 : 0]);
  }
  return conditions.map((condition) => ({
    id: condition.join(),
    condition,
    isRight: isMet(condition, { [reading]: own }),
  }));
}

interface TimeRange {
  readonly from: Micros;
  readonly until: Micros;
  readonly interventionGroups: readonly InterventionGroup[];
}

/** Splits the run into lesson steps, starting a new one at each intervention with a caption or question. */
function stretchesOf({ run }: LessonSourceRun, { acts }: LessonDraft): readonly TimeRange[] {
  const groups = interventionGroups(run);
  const firsts = groups.filter(
    ({ at }, index) => index === 0 || acts[at]?.say.trim() || acts[at]?.bet,
  );
  return firsts.map(({ at }, index) => {
    const next = firsts[index + 1]?.at ?? RUN_END + 1;
    const own = groups.filter((group) => group.at >= at && group.at < next);
    const last = own.at(-1)!;
    const wait = last.interventions.every(({ kind }) => kind === 'invoke')
      ? SHORTEST_END
      : LONGEST_WAIT;
    return { from: at - 1, until: Math.min(next - 1, last.at + wait), interventionGroups: own };
  });
}

const measured = new WeakMap<LessonSourceRun, Map<string, Promise<readonly LessonReadings[]>>>();

/**
 * Measures the metric `name` at each of the given moments. Results are cached, so that editing a lesson's text does not
 * rerun the simulation.
 */
function read(
  open: OpenTaskWorker,
  sourceRun: LessonSourceRun,
  name: string,
  sittings: readonly RunMoment[],
) {
  const known = measured.get(sourceRun) ?? new Map<string, Promise<readonly LessonReadings[]>>();
  const key = [name, ...sittings.map(({ until }) => until)].join();
  const readings = known.get(key) ?? readingsOf(open, [name], sittings);
  measured.set(sourceRun, known.set(key, readings));
  return readings;
}

/** Builds a lesson from a run and the author's draft. The promise rejects if the lesson's runs cannot be simulated. */
export async function makeLesson(
  open: OpenTaskWorker,
  sourceRun: LessonSourceRun,
  draft: LessonDraft,
  language: Language,
): Promise<MadeLesson> {
  const { run, scenario, playhead } = sourceRun;
  const { service, key } = focusOf(scenario);
  const shown = { service, key };
  const words: Record<string, string> = {};
  const textField = (field: string, text = '', name = `t${Object.keys(words).length}`) => {
    if (text.trim() === '') return {};
    words[name] = text.trim();
    return { [field]: name };
  };
  textField('title', draft.title, 'title');
  const stretches = stretchesOf(sourceRun, draft);
  const starts = stretches[0]!.from;
  const options: Record<Micros, readonly PredictionOption[]> = {};
  const steps: LessonStep[] = [];
  for (const { from, until, interventionGroups } of stretches) {
    const { say, bet } = draft.acts[from + 1] ?? {};
    const interventions = interventionGroups
      .flatMap((group) => group.interventions)
      .map(({ at, ...intervention }) => ({ after: at - from - 1, ...intervention }));
    const step = {
      ...textField('say', say),
      starts: from,
      gate: 'hand',
      acts: interventions,
      plays: until - from,
    } as const;
    if (!bet) {
      steps.push(step);
      continue;
    }
    const sittings = variantsOf(sourceRun).map((one) => ({ run: one, until, shown }));
    const values = (await read(open, sourceRun, bet.reading, sittings)).map(
      (one) => one[bet.reading] ?? null,
    );
    const offered = (options[from + 1] = optionsOf(bet.reading, values));
    const all = offered.map(({ id, condition, isRight }) => ({
      if: [condition],
      ...textField(isRight ? 'why' : 'reply', bet.replies[id]),
    }));
    steps.push({ ...step, bet: { ...textField('ask', bet.ask), options: all } });
  }
  const ends = [
    { run, until: playhead + 1, shown },
    { run: { ...run, interventions: [] }, until: starts, shown },
  ];
  const goals = draft.task?.goals ?? [];
  const both = await Promise.all(goals.map(({ reading }) => read(open, sourceRun, reading, ends)));
  const [now, atStart] = [0, 1].map((end): LessonReadings =>
    Object.assign({}, ...both.map((one) => one[end])),
  );
  const goal = goals.map(({ reading, is, to = now![reading] ?? null }): Condition => [
    reading,
    is,
    to,
  ]);
  if (draft.task)
    steps.push({ ...textField('say', draft.task.say), again: true, exercise: { goal } });
  if (draft.closing.trim() !== '') steps.push(textField('say', draft.closing));
  const { interventions: _, engineRevision: __, ...written } = run;
  const [first, ...others] = steps;
  const lesson = parseLesson({
    version: 1,
    id: 'own',
    run: written,
    starts,
    steps: [{ ...first, ...(scenario.shown && { shown }) }, ...others],
    words: { [language]: words },
  });
  const standing = allMet(goal, atStart!) ? 'solvedAtStart' : 'sound';
  const reached = allMet(goal, now!) ? standing : 'unsolved';
  const task = goal.some(([, , to]) => to === null) ? 'nothing' : reached;
  return { lesson, options, authorReadings: now!, exerciseStatus: draft.task ? task : 'sound' };
}
