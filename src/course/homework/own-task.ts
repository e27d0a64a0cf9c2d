/** Turns the teacher's run and form into a lesson of one exercise. The run proves that it can be solved. */
import { CURTAIN } from '../../app/run/first-run.ts';
import { focusOf } from '../../app/run/focus.ts';
import type { State } from '../../app/state/state.ts';
import { OUTCOMES } from '../../engine/internal.ts';
import { LESSON_READINGS, isReached, parseLesson, readingOf, judgedMoments } from '../model.ts';
import { permissionFor } from '../../formats/lesson/exercise-rules.ts';
import type { Condition, Micros, ReadingValue, Scenario, Language } from '../../engine/internal.ts';
import type { LessonReadings } from '../../formats/lesson/types.ts';
import { taskAddress } from './formats/task.ts';
import type { ExerciseTask } from './formats/task.ts';
import type { PageTaskRunner } from '../../worker/tasks/client.ts';

export type TeacherRun = Pick<State, 'run' | 'scenario' | 'playhead'>;

export const PERMISSIONS = ['phones', 'cuts', 'crashes', 'mode'] as const;
type Permission = (typeof PERMISSIONS)[number];

export interface GoalDraft {
  readonly reading: string;
  readonly comparison: 'is' | '>=' | '<=';
  readonly value: ReadingValue;
}

export interface TaskDraft {
  readonly instruction: string;
  readonly hint: string;
  /** Null until the teacher changes the suggested goal. */
  readonly goals: readonly GoalDraft[] | null;
  readonly permissions: readonly Permission[];
  readonly maxActions: number | null;
}

export type OwnTaskProblem = 'unsolved' | 'trivial' | 'tooManyActions' | 'tooLong' | 'failed';

export const EMPTY_DRAFT: TaskDraft = {
  instruction: '',
  hint: '',
  goals: null,
  permissions: ['phones', 'cuts'],
  maxActions: null,
};

/** How much longer than the teacher an idle student is taken to wait. */
const IDLE_WAIT = 60_000_000;

const phonesOf = (scenario: Scenario): string[] => {
  const { service } = focusOf(scenario);
  return scenario.clients.flatMap((client) =>
    client.service === service && client.key !== undefined ? client.id : [],
  );
};

/** The readings that a goal can be about. */
function goalReadings(scenario: Scenario): string[] {
  const { settings, valueKind } = focusOf(scenario);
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

/** All values of a reading, or null if it is a number. */
export function valuesOf(reading: string): readonly ReadingValue[] | null {
  const { unit } = LESSON_READINGS[readingOf(reading)!.kind];
  if (unit === 'outcome') return OUTCOMES;
  return unit === 'truth' ? [true, false] : null;
}

const shownIn = (scenario: Scenario) => {
  const { service, key } = focusOf(scenario);
  return { service, key };
};

const startOf = ({ run }: TeacherRun): Micros =>
  Math.min(CURTAIN, ...run.interventions.map(({ at }) => at - 1));

const idleRun = ({ run, playhead }: TeacherRun) => ({
  run: { ...run, interventions: [] },
  playhead: playhead + IDLE_WAIT,
});

interface Sample {
  readonly at: Micros;
  readonly readings: LessonReadings;
}

/** The teacher's run and a run without actions, each at the moments at which grading judges it. */
export interface Measurements {
  readonly names: readonly string[];
  readonly own: readonly Sample[];
  readonly idle: readonly Sample[];
}

export async function measure(runner: PageTaskRunner, teacher: TeacherRun): Promise<Measurements> {
  const names = goalReadings(teacher.scenario);
  const shown = shownIn(teacher.scenario);
  const samplesOf = async ({ run, playhead }: Omit<TeacherRun, 'scenario'>): Promise<Sample[]> => {
    const times = judgedMoments(startOf(teacher), run, playhead);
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
  [reading, comparison, value] as Condition;

const firstReaching = (samples: readonly Sample[], goals: readonly GoalDraft[]) =>
  samples.find(({ readings }) => isReached(goals.map(conditionOf), readings));

/** The moment of the teacher's run that decides: the first at which the goals hold, or else the last. */
export const judgedSample = ({ own }: Measurements, goals: readonly GoalDraft[]): Sample =>
  firstReaching(own, goals) ?? own.at(-1)!;

/** The goal of doing as well as the teacher. */
function goalAt(reading: string, measured: LessonReadings): GoalDraft {
  const value = measured[reading] ?? valuesOf(reading)?.[0] ?? 0;
  if (['lost', 'stale', 'violations'].includes(reading) && value !== 0)
    return { reading, comparison: '>=', value };
  return {
    reading,
    comparison: /^(largestSide|readableReplicas)$|Ms$/.test(reading) ? '<=' : 'is',
    value,
  };
}

/** Goals on this reading that the teacher's run reaches and an idle one does not, from its latest moment back. */
const acceptedGoals = (reading: string, { own, idle }: Measurements): GoalDraft[] =>
  own
    .filter(({ readings }) => readings[reading] !== null)
    .map(({ readings }) => goalAt(reading, readings))
    .filter((goal) => firstReaching(own, [goal]) && !firstReaching(idle, [goal]))
    .toReversed();

export const goalFor = (reading: string, measured: Measurements): GoalDraft =>
  acceptedGoals(reading, measured)[0] ?? goalAt(reading, measured.own.at(-1)!.readings);

/** A goal that is accepted, if there is any, and by preference one about what went wrong in the teacher's run. */
export function suggestedGoal(measured: Measurements): GoalDraft {
  const goals = measured.names.flatMap((name) => acceptedGoals(name, measured));
  return (
    goals.find(({ value }) => value === 'failed' || value === 'unknown') ??
    goals.find(({ reading }) => reading === 'lost' || reading === 'largestSide') ??
    goals.find(({ value }) => value === 'ok') ??
    goals[0] ??
    goalFor('lost', measured)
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
        ...interventions.map(permissionFor),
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

/** Grades two links like any student's: the teacher's run must pass, and doing nothing must not. */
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
