/**
 * Scenes (short scripted runs that answer a question) that reuse steps of an existing lesson. The
 * steps are played without the lesson's prediction questions and exercises.
 */
import { CLASSIC_SCENES } from '../classics/index.ts';
import { LESSONS } from '../lessons/index.ts';
import { scenesOf } from '../../../formats/lesson/scenes.ts';
import type { Condition, EventDetail, Lesson, LessonStep } from '../../../formats/lesson/types.ts';
import type { Run } from '../../../engine/scenario/types.ts';
import {
  LINEARIZABLE,
  LOST,
  VIOLATED,
  atLeast,
  storedAt,
  is,
  leads,
  paid,
  unanswered,
} from './claims.ts';
import { pacedOver } from './script.ts';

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
export interface Excerpt {
  /** The id of the lesson from which the steps are taken. */
  readonly deeper: string;
  /**
   * The names of the scene's runs, if they are technical terms that stay English in every language.
   */
  readonly names?: readonly string[];
  readonly picks: readonly PickedStep[];
}

const asserts = (...assertions: Condition[]) => ({ assertions });
const events = (shows: EventDetail[], ...runs: string[]) => ({
  figure: {
    kind: 'events',
    title: runs.at(-1) ?? 'run1',
    shows,
    ...(runs[0] && { runs }),
  } as const,
});
const BOTH = ['run1', 'run2'];

const TWO_LEADERS = [2, asserts(is('leaders', 2), is('worli.term', 1), is('bkc.term', 2))] as const;
const ONE_COMMITS = [
  3,
  asserts(is('leaders', 2), storedAt('asha', 2), storedAt('ravi', 3), paid('ravi')),
] as const;
const BOTH_PAID = asserts(is('paid', 2), VIOLATED);

export const EXCERPTS = {
  cutOff: {
    names: ['CP'],
    deeper: 'refuse',
    picks: [
      [3, asserts(is('largestSide', 4), is('andheri.value', 'bkc.value'))],
      [
        4,
        {
          caption: 'aSide',
          ...events(['verdict']),
          ...asserts(unanswered('ravi'), paid('asha'), LINEARIZABLE),
        },
      ],
    ],
  },
  fault: {
    deeper: 'refuse',
    picks: [
      [1, asserts(is('largestSide', 5))],
      [3, asserts(is('largestSide', 4), is('andheri.value', 'bkc.value'))],
    ],
  },
  choice: {
    deeper: 'story',
    names: ['CP', 'AP'],
    picks: [
      [2, asserts(is('largestSide', 3))],
      [
        3,
        {
          caption: 'step2',
          ...events(['verdict']),
          ...asserts(unanswered('asha'), paid('ravi'), LINEARIZABLE),
        },
      ],
      [4, { ...events(['verdict'], ...BOTH), ...BOTH_PAID }],
    ],
  },
  twoLeaders: {
    deeper: 'two-leaders',
    picks: [[1, asserts(leads('worli'), is('largestSide', 3))], TWO_LEADERS, ONE_COMMITS],
  },
  stepsDown: {
    deeper: 'two-leaders',
    picks: [
      TWO_LEADERS,
      ONE_COMMITS,
      [4, asserts(is('leaders', 1), is('worli.term', 2), unanswered('asha'), is('agree', true))],
    ],
  },
  splitVote: {
    deeper: 'split-vote',
    picks: [
      [1, asserts(is('andheri.term', 1), is('worli.term', 1))],
      [
        2,
        asserts(
          is('leaders', 0),
          atLeast('andheri.refusedVotes', 1),
          atLeast('worli.refusedVotes', 1),
        ),
      ],
    ],
  },
  elected: {
    deeper: 'election',
    picks: [
      [1, asserts(leads('bkc'))],
      [2, asserts(is('leaders', 0))],
      [3, asserts(is('leaders', 0), is('vashi.term', 2))],
      [4, asserts(leads('vashi'))],
    ],
  },
  olderTerm: {
    deeper: 'figure-8',
    picks: [
      [1, asserts(is('S1.term', 2), is('S2.lastIndex', 2), is('S3.lastIndex', 1))],
      [2, asserts(leads('S5'), is('S5.term', 3))],
      [3, asserts(leads('S1'), is('S1.term', 4), is('S3.lastIndex', 2))],
      [6, asserts(leads('S5'), is('S5.term', 5), is('S2.lastIndex', 3), is('S3.lastIndex', 3))],
    ],
  },
  staleFollower: { deeper: 'match-result', picks: [[1], [2], [3]] },
  catchesUp: { deeper: 'match-result', picks: [[1], [2], [3], [4]] },
  overlap: {
    deeper: 'lock',
    picks: [
      [1, { figure: null, ...asserts(paid('asha')) }],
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
      [3, { figure: null, ...asserts(is('paid', 2)) }],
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
          ...asserts(is('paid', 1), is('waiting', 0), LINEARIZABLE),
        },
      ],
    ],
  },
  laterWins: {
    deeper: 'always',
    names: ['Last write wins'],
    picks: [
      [2, asserts(is('paid', 2), is('agree', false))],
      [
        4,
        {
          caption: 'step2',
          ...events(['stamps', 'end']),
          ...asserts(LOST, is('worli.value', 200)),
        },
      ],
    ],
  },
  merged: {
    deeper: 'likes',
    picks: [
      [1, { caption: 'step1', ...asserts(is('agree', false)) }],
      [3, { caption: 'keptApart', ...asserts(is('agree', true), is('lost', 0)) }],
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
          ...asserts(unanswered('asha'), is('ravi.lastRead', 600)),
        },
      ],
      [
        3,
        {
          caption: 'step2',
          ...asserts(unanswered('asha'), is('ravi.lastRead', 400), is('before.ravi.lastRead', 600)),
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
} as const satisfies Readonly<Record<string, Excerpt>>;

/** Builds a lesson with the given id from the steps that the excerpt picks. */
export function lessonOfExcerpt(id: string, { deeper, picks }: Excerpt): Lesson {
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
      // Give each step its complete run, because the run also depends on the interventions of the
      // steps that the excerpt skips.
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
      ...pacedOver(until - from),
      assertions: conditions!,
      mechanism: mechanism && ['sequence', 'terms'].includes(mechanism.view) ? mechanism : null,
      ...(figure && { figure }),
      ...(index === picks.length - 1 && { decisive: true }),
    };
  });
  return { ...lesson, id, steps };
}
