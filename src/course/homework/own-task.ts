/**
 * Builds a custom homework task from the teacher's run and the values of the form. The task is a
 * lesson with one exercise.
 *
 * A reading is a named value measured in a run, such as the number of lost writes. A goal is a
 * condition on a reading. The teacher's run must reach the goal, which proves that the task can be
 * solved. The "idle run" is the same run without any actions, and it must not reach the goal.
 */
import { DEFAULT_PLAYBACK_START_TIME } from '../../app/run/first-run.ts';
import { displayedDataOf } from '../../app/run/focus.ts';
import type { State } from '../../app/state/state.ts';
import { OUTCOME_LITERALS } from '../../engine/internal.ts';
import {
  LESSON_READINGS,
  isGoalReached,
  parseLesson,
  parseReadingName,
  goalCheckTimes,
} from '../model.ts';
import { permissionRequiredFor } from '../../formats/lesson/exercise-rules.ts';
import type {
  ReadingCondition,
  Micros,
  ReadingValue,
  Scenario,
  Language,
} from '../../engine/internal.ts';
import type { LessonReadings } from '../../formats/lesson/types.ts';
import { taskAddress } from './formats/task.ts';
import type { ExerciseTask } from './formats/task.ts';
import type { PageTaskRunner } from '../../worker/tasks/client.ts';

/** The run from which a teacher creates a homework task. */
export type TeacherRun = Pick<State, 'run' | 'scenario' | 'playhead'>;

/** The kinds of action that a homework task can allow students to take. */
export const TASK_PERMISSIONS = ['phones', 'cuts', 'crashes', 'mode'] as const;
type Permission = (typeof TASK_PERMISSIONS)[number];

export interface GoalDraft {
  readonly reading: string;
  readonly comparison: 'is' | '>=' | '<=';
  readonly value: ReadingValue;
}

export interface TaskDraft {
  readonly instruction: string;
  readonly hint: string;
  /** The goals that the teacher chose, or null while the suggested goal is unchanged. */
  readonly goals: readonly GoalDraft[] | null;
  readonly permissions: readonly Permission[];
  readonly maxActions: number | null;
}

/** The reason why a teacher's run cannot be turned into a custom homework task. */
export type OwnTaskProblem = 'unsolved' | 'trivial' | 'tooManyActions' | 'tooLong' | 'failed';

export const EMPTY_TASK_DRAFT: TaskDraft = {
  instruction: '',
  hint: '',
  goals: null,
  permissions: ['phones', 'cuts'],
  maxActions: null,
};

/**
 * The extra time, in microseconds, for which the idle run (the run without any actions) continues
 * after the teacher's run has ended. This catches goals that a student could reach just by waiting.
 */
const IDLE_WAIT = 60_000_000;

const phonesOf = (scenario: Scenario): string[] => {
  const { service } = displayedDataOf(scenario);
  return scenario.clients.flatMap((client) =>
    client.service === service && client.key !== undefined ? client.id : [],
  );
};

/** Returns the names of the readings that a goal can use in this scenario. */
function goalReadings(scenario: Scenario): string[] {
  const { settings, valueKind } = displayedDataOf(scenario);
  const ofPhone = [
    'outcome',
    'lastRead',
    ...(valueKind === 'rupees' ? ['confirmed', 'debited', 'waitedMs'] : []),
  ];
  return [
    'lost',
    'stale',
    'violations',
    'agree',
    'largestSide',
    'readableReplicas',
    'write.p50Ms',
    ...phonesOf(scenario).flatMap((id) => ofPhone.map((kind) => `${id}.${kind}`)),
    ...settings.hosts.map((host) => `${host}.value`),
  ];
}

/** Returns all possible values of a reading, or null if the reading is numeric. */
export function possibleReadingValues(reading: string): readonly ReadingValue[] | null {
  const { unit } = LESSON_READINGS[parseReadingName(reading)!.kind];
  if (unit === 'outcome') return OUTCOME_LITERALS;
  return unit === 'truth' ? [true, false] : null;
}

const shownIn = (scenario: Scenario) => {
  const { service, key } = displayedDataOf(scenario);
  return { service, key };
};

const startOf = ({ run }: TeacherRun): Micros =>
  Math.min(DEFAULT_PLAYBACK_START_TIME, ...run.interventions.map(({ at }) => at - 1));

const idleRun = ({ run, playhead }: TeacherRun) => ({
  run: { ...run, interventions: [] },
  playhead: playhead + IDLE_WAIT,
});

interface Sample {
  readonly at: Micros;
  readonly readings: LessonReadings;
}

/**
 * The readings of the teacher's run (`own`) and of the run without actions (`idle`). Both runs are
 * sampled at the times when grading checks the goal.
 */
export interface GoalMeasurements {
  readonly names: readonly string[];
  readonly own: readonly Sample[];
  readonly idle: readonly Sample[];
}

/**
 * Simulates the teacher's run with and without its actions, and samples the readings that goals can
 * use.
 */
export async function measureTeacherRun(
  runner: PageTaskRunner,
  teacher: TeacherRun,
): Promise<GoalMeasurements> {
  const names = goalReadings(teacher.scenario);
  const shown = shownIn(teacher.scenario);
  const samplesOf = async ({ run, playhead }: Omit<TeacherRun, 'scenario'>): Promise<Sample[]> => {
    const times = goalCheckTimes(startOf(teacher), run, playhead);
    const inputs = times.map((at) => ({
      readingNames: [...names, 'waiting'],
      moment: { run, until: at + 1, shown },
      previousMoment: null,
    }));
    const all = (await runner.collect('lessonReadings', inputs)).flat();
    return all.map((readings, index) => ({ at: times[index]!, readings }));
  };
  return { names, own: await samplesOf(teacher), idle: await samplesOf(idleRun(teacher)) };
}

const conditionOf = ({ reading, comparison, value }: GoalDraft) =>
  [reading, comparison, value] as ReadingCondition;

const firstReaching = (samples: readonly Sample[], goals: readonly GoalDraft[]) =>
  samples.find(({ readings }) => isGoalReached(goals.map(conditionOf), readings));

/**
 * Returns the sample of the teacher's run that decides the grade: the first sample in which the
 * goals hold, or else the last sample.
 */
export const sampleThatDecidesGrade = (
  { own }: GoalMeasurements,
  goals: readonly GoalDraft[],
): Sample => firstReaching(own, goals) ?? own.at(-1)!;

/**
 * Returns a goal that requires the reading to be at least as good as the teacher's measured value.
 */
function goalAt(reading: string, measured: LessonReadings): GoalDraft {
  const value = measured[reading] ?? possibleReadingValues(reading)?.[0] ?? 0;
  if (['lost', 'stale', 'violations'].includes(reading) && value !== 0)
    return { reading, comparison: '>=', value };
  return {
    reading,
    comparison: /^(largestSide|readableReplicas)$|Ms$/.test(reading) ? '<=' : 'is',
    value,
  };
}

/**
 * Returns the goals on `reading` (a named measurement) that the teacher's run reaches and the run
 * without actions (`idle`) does not. Goals from later samples come first.
 */
const acceptedGoals = (reading: string, { own, idle }: GoalMeasurements): GoalDraft[] =>
  own
    .filter(({ readings }) => readings[reading] !== null)
    .map(({ readings }) => goalAt(reading, readings))
    .filter((goal) => firstReaching(own, [goal]) && !firstReaching(idle, [goal]))
    .toReversed();

/**
 * Returns the default goal for a reading (a named measurement). It prefers a goal that the
 * teacher's run reaches, but that is not reached without any actions.
 */
export const defaultGoalForReading = (reading: string, measured: GoalMeasurements): GoalDraft =>
  acceptedGoals(reading, measured)[0] ?? goalAt(reading, measured.own.at(-1)!.readings);

/**
 * Returns the goal to suggest in the form. It prefers goals that the teacher's run reaches but the
 * idle run does not. Among those, it prefers a goal about a failure, such as an unanswered request
 * or a lost write.
 */
export function suggestedGoal(measured: GoalMeasurements): GoalDraft {
  const goals = measured.names.flatMap((name) => acceptedGoals(name, measured));
  return (
    goals.find(({ value }) => value === 'failed' || value === 'unknown') ??
    goals.find(({ reading }) => reading === 'lost' || reading === 'largestSide') ??
    goals.find(({ value }) => value === 'ok') ??
    goals[0] ??
    defaultGoalForReading('lost', measured)
  );
}

function lessonFrom(teacher: TeacherRun, draft: TaskDraft, language: Language, title: string) {
  const { run, scenario } = teacher;
  const { interventions, engineRevision: _, ...start } = run;
  const names = {
    phones: phonesOf(scenario),
    cuts: ['cut', 'heal'],
    crashes: ['crash', 'restart'],
    mode: ['changeMode'],
  };
  const instruction = draft.instruction.trim();
  const hint = draft.hint.trim();
  const exercise = {
    goal: draft.goals?.map(conditionOf),
    allowed: [
      ...new Set([
        ...draft.permissions.flatMap((permission) => names[permission]),
        ...interventions.map(permissionRequiredFor),
      ]),
    ],
    ...(draft.maxActions !== null && { maxInterventions: draft.maxActions }),
    ...(hint && { hint: 'hint' }),
  };
  return {
    version: 1,
    id: 'homework',
    run: start,
    startsAt: startOf(teacher),
    steps: [
      {
        ...(instruction && { caption: 'task' }),
        ...(scenario.shown && { shown: shownIn(scenario) }),
        exercise,
      },
    ],
    text: {
      [language]: { title, ...(instruction && { task: instruction }), ...(hint && { hint }) },
    },
  };
}

/**
 * Builds the task, or returns the problem that makes it unusable. To validate the task, it grades
 * two links as if students had submitted them. The teacher's run must pass, and the idle run must
 * fail.
 */
export async function makeOwnTask(
  runner: PageTaskRunner,
  teacher: TeacherRun,
  draft: TaskDraft,
  { language, title }: { readonly language: Language; readonly title: string },
): Promise<ExerciseTask | OwnTaskProblem> {
  const lesson = parseLesson(lessonFrom(teacher, draft, language, title));
  if (!lesson.ok) return 'failed';
  const task = { source: lesson.value, step: 0 };
  const { run, playhead } = teacher;
  const solution = taskAddress(task, { run, playhead });
  const nothing = taskAddress(task, idleRun(teacher));
  if (solution === null || nothing === null) return 'tooLong';
  const inputs = [solution, nothing].map((answer) => ({ task, answer }));
  const [own, idle] = (await runner.collect('grade', inputs)).flat().map(({ reason }) => reason);
  if (own !== 'goalReached') return own === 'tooManyActions' ? own : 'unsolved';
  return idle === 'goalReached' ? 'trivial' : task;
}
