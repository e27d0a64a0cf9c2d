/**
 * The guided versions of the classic scenes. A classic scene is a short lesson that reproduces a
 * well-known figure. Its guided version, which the course uses, plays the same run. It additionally
 * asks the learner to trigger a step or to predict the step's result.
 */
import { CLASSIC_SCENES } from './index.ts';
import type { ReadingCondition, Lesson, LessonStep } from '../../../formats/lesson/types.ts';
import type { CourseItem } from '../chapters.ts';

const SUFFIX = '-guided';
const ACTION = { gate: 'press' } as const;

/**
 * Returns the fields that add a bet (a prediction question) to a step. `result` is the step's
 * original caption. It gives away the outcome, so it is shown only after the step has played.
 */
const prediction = (
  result: string,
  options: Record<string, ReadingCondition[]>,
  question = 'ask',
): LessonStep => ({
  caption: `${result}Before`,
  result,
  bet: { question, options: Object.entries(options).map(([label, all]) => ({ label, if: all })) },
});

const bobSees = (value: number | null): ReadingCondition[] => [['bob.lastRead', 'is', value]];
const REGISTER = { zero: bobSees(0), one: bobSees(1), nothing: bobSees(null) };

/**
 * Returns the options of a question that asks the learner to predict Bob's read. The diagram
 * already shows what Bob's replicas hold, so asking only for the value would be too easy. Each
 * option therefore also states whether the read violates linearizability.
 */
const judgedRead = (newest: number): Record<string, ReadingCondition[]> => ({
  fresh: [...bobSees(newest), ['violations', 'is', 0]],
  allowed: [...bobSees(0), ['violations', 'is', 0]],
  violation: [...bobSees(0), ['violations', '>=', 1]],
});

/**
 * The fields to override in the original steps, keyed by scene id and then by the step's caption
 * key.
 */
const CHANGES: Readonly<Record<string, Readonly<Record<string, LessonStep>>>> = {
  'match-result': {
    bob: prediction('bob', judgedRead(10)),
    tooLate: prediction(
      'tooLate',
      { staysOld: [['replica-3.value', 'is', 0]], catchesUp: [['replica-3.value', 'is', 10]] },
      'askLater',
    ),
  },
  election: {
    crash: ACTION,
    majority: prediction('majority', {
      needsAll: [['readableReplicas', 'is', 0]],
      needsMost: [['readableReplicas', '>=', 3]],
    }),
  },
  'two-leaders': {
    cut: ACTION,
    writes: prediction('writes', {
      both: [['paid', 'is', 2]],
      neither: [['paid', 'is', 0]],
      ravi: [
        ['paid', 'is', 1],
        ['ravi.outcome', 'is', 'ok'],
      ],
    }),
    replaced: ACTION,
  },
  'strict-quorum': {
    bob: prediction('bob', judgedRead(1)),
    bobAgain: prediction('bobAgain', judgedRead(1)),
  },
  proof: { read: prediction('read', REGISTER) },
};

/** Returns the id of a classic scene's guided version. */
export const guidedSceneId = (scene: string): string => `${scene}${SUFFIX}`;

/** The versions of the classic scenes that add prediction questions. */
export const GUIDED_SCENES: readonly Lesson[] = CLASSIC_SCENES.filter(({ id }) => CHANGES[id]).map(
  (scene) => ({
    ...scene,
    id: guidedSceneId(scene.id),
    steps: scene.steps.map((step) => ({ ...step, ...CHANGES[scene.id]![step.caption!] })),
  }),
);

/**
 * Returns the course item for a lesson. The guided version of a scene maps to the same item as the
 * original scene.
 */
export const courseItemOfLesson = ({ id }: Lesson): CourseItem => ({
  kind: 'lesson',
  id: id.replace(SUFFIX, ''),
});
