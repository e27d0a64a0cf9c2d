/**
 * Scenes (short scripted runs that answer a question) that reuse steps of an existing lesson. The
 * steps are played without the lesson's prediction questions and exercises.
 */
import { CLASSIC_SCENES } from '../classics/index.ts';
import { LESSONS } from '../lessons/index.ts';
import { scenesOf } from '../../../formats/lesson/scenes.ts';
import type {
  ReadingCondition,
  EventDetail,
  Lesson,
  LessonStep,
} from '../../../formats/lesson/types.ts';
import type { Run } from '../../../engine/scenario/types.ts';
import {
  LINEARIZABLE,
  HAS_LOST_WRITE,
  NOT_LINEARIZABLE,
  readingAtLeast,
  writeHasCopies,
  readingIs,
  hostIsLeader,
  lastWriteSucceeded,
  lastWriteFailedOrUnknown,
} from './claims.ts';
import { stepTiming } from './script.ts';

/**
 * A step taken from a lesson: its number, counted from 1, and optional replacements for its
 * caption, assertions or figure.
 */
type PickedStep = readonly [
  number: number,
  changes?: Pick<LessonStep, 'caption' | 'assertions'> & {
    readonly figure?: LessonStep['figure'] | null;
    /** Extra settings, which are appended to the settings of the step's run. */
    readonly settings?: Run['settings'];
  },
];

/** A scene that consists of selected steps of a lesson. */
export interface LessonExcerpt {
  /** The id of the lesson from which the steps are taken. */
  readonly deeper: string;
  /**
   * Labels for the scene's runs. Set only if the labels are technical terms, which are not
   * translated.
   */
  readonly names?: readonly string[];
  readonly picks: readonly PickedStep[];
}

const asserts = (...assertions: ReadingCondition[]) => ({ assertions });
const events = (shows: EventDetail[], ...runs: string[]) => ({
  figure: {
    kind: 'events',
    title: runs.at(-1) ?? 'run1',
    shows,
    ...(runs[0] && { runs }),
  } as const,
});
const BOTH = ['run1', 'run2'];

const TWO_LEADERS = [
  2,
  asserts(readingIs('leaders', 2), readingIs('worli.term', 1), readingIs('bkc.term', 2)),
] as const;
const ONE_COMMITS = [
  3,
  asserts(
    readingIs('leaders', 2),
    writeHasCopies('asha', 2),
    writeHasCopies('ravi', 3),
    lastWriteSucceeded('ravi'),
  ),
] as const;
const BOTH_PAID = asserts(readingIs('paid', 2), NOT_LINEARIZABLE);

export const LESSON_EXCERPTS = {
  cutOff: {
    names: ['CP'],
    deeper: 'refuse',
    picks: [
      [3, asserts(readingIs('largestSide', 4), readingIs('andheri.value', 'bkc.value'))],
      [
        4,
        {
          caption: 'aSide',
          ...events(['verdict']),
          ...asserts(lastWriteFailedOrUnknown('ravi'), lastWriteSucceeded('asha'), LINEARIZABLE),
        },
      ],
    ],
  },
  fault: {
    deeper: 'refuse',
    picks: [
      [1, asserts(readingIs('largestSide', 5))],
      [3, asserts(readingIs('largestSide', 4), readingIs('andheri.value', 'bkc.value'))],
    ],
  },
  choice: {
    deeper: 'story',
    names: ['CP', 'AP'],
    picks: [
      [2, asserts(readingIs('largestSide', 3))],
      [
        3,
        {
          caption: 'step2',
          ...events(['verdict']),
          ...asserts(lastWriteFailedOrUnknown('asha'), lastWriteSucceeded('ravi'), LINEARIZABLE),
        },
      ],
      [4, { ...events(['verdict'], ...BOTH), ...BOTH_PAID }],
    ],
  },
  twoLeaders: {
    deeper: 'two-leaders',
    picks: [
      [1, asserts(hostIsLeader('worli'), readingIs('largestSide', 3))],
      TWO_LEADERS,
      ONE_COMMITS,
    ],
  },
  stepsDown: {
    deeper: 'two-leaders',
    picks: [
      TWO_LEADERS,
      ONE_COMMITS,
      [
        4,
        asserts(
          readingIs('leaders', 1),
          readingIs('worli.term', 2),
          lastWriteFailedOrUnknown('asha'),
          readingIs('agree', true),
        ),
      ],
    ],
  },
  splitVote: {
    deeper: 'split-vote',
    picks: [
      [1, asserts(readingIs('andheri.term', 1), readingIs('worli.term', 1))],
      [
        2,
        asserts(
          readingIs('leaders', 0),
          readingAtLeast('andheri.refusedVotes', 1),
          readingAtLeast('worli.refusedVotes', 1),
        ),
      ],
    ],
  },
  elected: {
    deeper: 'election',
    picks: [
      [1, asserts(hostIsLeader('bkc'))],
      [2, asserts(readingIs('leaders', 0))],
      [3, asserts(readingIs('leaders', 0), readingIs('vashi.term', 2))],
      [4, asserts(hostIsLeader('vashi'))],
    ],
  },
  olderTerm: {
    deeper: 'figure-8',
    picks: [
      [
        1,
        asserts(
          readingIs('S1.term', 2),
          readingIs('S2.lastIndex', 2),
          readingIs('S3.lastIndex', 1),
        ),
      ],
      [2, asserts(hostIsLeader('S5'), readingIs('S5.term', 3))],
      [3, asserts(hostIsLeader('S1'), readingIs('S1.term', 4), readingIs('S3.lastIndex', 2))],
      [
        6,
        asserts(
          hostIsLeader('S5'),
          readingIs('S5.term', 5),
          readingIs('S2.lastIndex', 3),
          readingIs('S3.lastIndex', 3),
        ),
      ],
    ],
  },
  staleFollower: { deeper: 'match-result', picks: [[1], [2], [3]] },
  catchesUp: { deeper: 'match-result', picks: [[1], [2], [3], [4]] },
  overlap: {
    deeper: 'lock',
    picks: [
      [1, { figure: null, ...asserts(lastWriteSucceeded('asha')) }],
      [2, { caption: 'step2', figure: { kind: 'quorums', title: 'inTurn' } }],
    ],
  },
  backInTime: {
    deeper: 'strict-quorum',
    picks: [
      [1],
      [2],
      [3],
      [3, { caption: 'step4', settings: [{ path: 'services.main.write', value: 2 }] }],
    ],
  },
  race: {
    deeper: 'lock',
    picks: [
      [3, { figure: null, ...asserts(readingIs('paid', 2)) }],
      [5, { caption: 'noLock', ...events(['verdict']), ...BOTH_PAID }],
    ],
  },
  conditionalWrite: {
    deeper: 'lock',
    names: ['QUORUM', 'Paxos'],
    picks: [
      [3, { caption: 'noLock', ...events(['verdict']), ...BOTH_PAID }],
      [
        6,
        {
          ...events(['verdict'], ...BOTH),
          ...asserts(readingIs('paid', 1), readingIs('waiting', 0), LINEARIZABLE),
        },
      ],
    ],
  },
  laterWins: {
    deeper: 'always',
    names: ['Last write wins'],
    picks: [
      [2, asserts(readingIs('paid', 2), readingIs('agree', false))],
      [
        4,
        {
          caption: 'step2',
          ...events(['stamps', 'end']),
          ...asserts(HAS_LOST_WRITE, readingIs('worli.value', 200)),
        },
      ],
    ],
  },
  merged: {
    deeper: 'likes',
    picks: [
      [1, { caption: 'step1', ...asserts(readingIs('agree', false)) }],
      [3, { caption: 'keptApart', ...asserts(readingIs('agree', true), readingIs('lost', 0)) }],
    ],
  },
  timedOut: {
    deeper: 'pending',
    picks: [
      [
        1,
        {
          caption: 'notTaken',
          figure: { kind: 'tries', title: 'oneTap' },
          ...asserts(lastWriteFailedOrUnknown('asha'), readingIs('ravi.lastRead', 600)),
        },
      ],
      [
        3,
        {
          caption: 'step2',
          ...asserts(
            lastWriteFailedOrUnknown('asha'),
            readingIs('ravi.lastRead', 400),
            readingIs('before.ravi.lastRead', 600),
          ),
        },
      ],
    ],
  },
  retried: {
    deeper: 'pending',
    picks: [
      [6, { caption: 'step1' }],
      [7, { caption: 'step2' }],
    ],
  },
} as const satisfies Readonly<Record<string, LessonExcerpt>>;

/** Builds a lesson with the given id from the steps that the excerpt picks. */
export function lessonOfExcerpt(id: string, { deeper, picks }: LessonExcerpt): Lesson {
  const lesson = [...LESSONS, ...CLASSIC_SCENES].find((candidate) => candidate.id === deeper)!;
  const scenes = scenesOf(lesson);
  const steps = picks.map(([number, changes], index): LessonStep => {
    const {
      caption,
      assertions: conditions,
      figure,
    } = { ...lesson.steps[number - 1]!, ...changes };
    const {
      run: { scenario, mode, seed, settings, interventions },
      from,
      until,
      shown,
    } = scenes[number - 1]!;
    const mechanism = lesson.steps
      .slice(0, number)
      .findLast((step) => 'mechanism' in step)?.mechanism;
    return {
      caption: caption!,
      // Give each step a complete run of its own, and restart it. Continuing from the previous step
      // would not work: the excerpt may skip steps of the lesson, and the run still needs the
      // interventions of those steps.
      restart: true,
      run: {
        scenario,
        ...(mode && { mode }),
        seed,
        settings: [...settings, ...(changes?.settings ?? [])],
        interventions,
      },
      startsAt: from,
      ...(shown && { shown }),
      ...stepTiming(until - from),
      assertions: conditions!,
      mechanism: mechanism && ['sequence', 'terms'].includes(mechanism.view) ? mechanism : null,
      ...(figure && { figure }),
      ...(index === picks.length - 1 && { decisive: true }),
    };
  });
  return { ...lesson, id, steps };
}
