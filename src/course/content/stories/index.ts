/**
 * Defines the whiteboard's stories. A story is a short lesson in which messages are delivered one
 * at a time, in a scripted order. Share links refer to the stories by id.
 */
import type { ReadingCondition, Lesson } from '../../../formats/lesson/types.ts';
import { SECOND } from '../../../engine/model.ts';
import {
  STEP_MICROS,
  INCREMENT_REQUEST,
  newReadRequest,
  newWriteRequest,
} from '../../../whiteboard/model.ts';
import { requestMove, deliveryMove, lessonOfStory, storyMove } from './script.ts';
import type { StoryScript } from './script.ts';

const sees = (client: string, value: number): ReadingCondition => [
  `${client}.lastRead`,
  'is',
  value,
];
const holds = (host: string, value: number): ReadingCondition => [`${host}.value`, 'is', value];
const confirmed = (client: string): ReadingCondition => [`${client}.outcome`, 'is', 'ok'];
const VIOLATION: ReadingCondition = ['violations', '>=', 1];
const LINEARIZABLE: ReadingCondition = ['violations', 'is', 0];

/**
 * Returns a move that cuts the client Asha and the replica Worli off from the clients and replicas
 * in `others`.
 */
const cutFrom = (...others: string[]) =>
  storyMove({
    kind: 'cut',
    fibres: ['asha', 'worli'].flatMap((lane) => others.map((other) => `${lane}-${other}`)),
  });

/**
 * Returns the moves in which `client` sends a request and `replicas` receive it, in the given
 * order. `kind` is `copy` for a write and `request` for a read. The client contacts the replicas
 * directly, as clients do in the tunable consistency mode.
 */
const deliveredTo = (kind: 'copy' | 'request', client: string, ...replicas: string[]) => [
  requestMove(client, kind === 'copy' ? newWriteRequest() : newReadRequest()),
  ...replicas.map((replica) => deliveryMove(kind, [client, replica], client)),
];

const SCRIPTS = {
  'board-proof': {
    settings: { replicas: 2, clients: 2 },
    steps: {
      write: [
        [cutFrom('bkc', 'ravi'), requestMove('asha', newWriteRequest())],
        confirmed('asha'),
        holds('bkc', 0),
      ],
      read: [[requestMove('ravi', newReadRequest(), 'bkc')], sees('ravi', 0), VIOLATION],
    },
  },
  'board-quorum-read': {
    settings: { mode: 'tunable', write: 3 },
    steps: {
      write: [deliveredTo('copy', 'asha', 'worli'), holds('worli', 1), holds('bkc', 0)],
      ravi: [deliveredTo('request', 'ravi', 'worli', 'bkc'), sees('ravi', 1), LINEARIZABLE],
      meera: [deliveredTo('request', 'meera', 'bkc', 'vashi'), sees('meera', 0), VIOLATION],
    },
  },
  'board-match-result': {
    settings: { mode: 'primary' },
    steps: {
      write: [
        [requestMove('asha', newWriteRequest()), deliveryMove('copy', ['worli', 'bkc'], 'asha')],
        confirmed('asha'),
        holds('bkc', 1),
        holds('vashi', 0),
      ],
      ravi: [[requestMove('ravi', newReadRequest(), 'bkc')], sees('ravi', 1), LINEARIZABLE],
      meera: [[requestMove('meera', newReadRequest(), 'vashi')], sees('meera', 0), VIOLATION],
    },
  },
  'board-own-write': {
    settings: { mode: 'primary', clients: 1 },
    steps: {
      write: [
        [requestMove('asha', newWriteRequest())],
        confirmed('asha'),
        holds('bkc', 0),
        holds('vashi', 0),
      ],
      missed: [[requestMove('asha', newReadRequest(), 'bkc')], sees('asha', 0), VIOLATION],
      seen: [
        [deliveryMove('copy', ['worli', 'bkc'], 'asha'), requestMove('asha', newReadRequest())],
        sees('asha', 1),
      ],
      gone: [[requestMove('asha', newReadRequest(), 'vashi')], sees('asha', 0)],
    },
  },
  'board-answer-first': {
    settings: {},
    steps: {
      question: [
        [requestMove('asha', newWriteRequest()), deliveryMove('copy', ['worli', 'bkc'], 'asha')],
        holds('bkc', 1),
        holds('vashi', 0),
      ],
      answer: [
        [requestMove('ravi', newReadRequest(), 'bkc'), requestMove('ravi', newWriteRequest('y'))],
        sees('ravi', 1),
        confirmed('ravi'),
      ],
      overtakes: [
        [
          deliveryMove('copy', ['bkc', 'vashi'], 'ravi', 1),
          requestMove('meera', newReadRequest('y'), 'vashi'),
        ],
        sees('meera', 1),
      ],
      missed: [[requestMove('meera', newReadRequest())], sees('meera', 0), VIOLATION],
    },
  },
  'board-read-repair': {
    settings: { mode: 'tunable', readRepair: 'async', clients: 2 },
    steps: {
      write: [deliveredTo('copy', 'asha', 'worli', 'bkc'), confirmed('asha'), holds('vashi', 0)],
      read: [deliveredTo('request', 'ravi', 'bkc', 'vashi'), sees('ravi', 1), holds('vashi', 0)],
      repair: [[deliveryMove('repair', ['ravi', 'vashi'])], holds('vashi', 1), LINEARIZABLE],
    },
  },
  'board-retry': {
    settings: { mode: 'primary', deduplication: false, replicas: 2, clients: 2 },
    key: 'counter',
    steps: {
      lost: [
        [
          storyMove({
            kind: 'message',
            action: 'drop',
            message: { class: 'answer', serves: { client: 'asha', operation: 0 } },
          }),
          requestMove('asha', INCREMENT_REQUEST),
        ],
        holds('worli', 1),
        ['waiting', 'is', 1],
      ],
      again: [
        [storyMove({ kind: 'resend', client: 'asha' })],
        holds('worli', 2),
        confirmed('asha'),
      ],
      twice: [[requestMove('ravi', newReadRequest('counter'))], sees('ravi', 2), VIOLATION],
    },
  },
  'board-deposed-leader': {
    settings: { mode: 'cp', reads: 'leader', clients: 2 },
    steps: {
      cut: [[cutFrom('bkc', 'vashi', 'ravi')], ['worli.leads', 'is', true]],
      elected: [
        [
          {
            ...storyMove({ kind: 'timeout', host: 'bkc', timer: 'election' }),
            at: 2 * SECOND + STEP_MICROS,
          },
          deliveryMove('vote', ['bkc', 'vashi']),
          deliveryMove('copy', ['bkc', 'vashi']),
        ],
        ['bkc.leads', 'is', true],
        ['worli.leads', 'is', true],
      ],
      write: [
        [
          requestMove('ravi', newWriteRequest(), 'bkc'),
          deliveryMove('copy', ['bkc', 'vashi'], 'ravi'),
        ],
        confirmed('ravi'),
        holds('worli', 0),
      ],
      stale: [[requestMove('asha', newReadRequest())], sees('asha', 0), VIOLATION],
    },
  },
} satisfies Readonly<Record<string, StoryScript>>;

export type StoryId = keyof typeof SCRIPTS;

export const WHITEBOARD_STORIES: readonly Lesson[] = Object.entries<StoryScript>(SCRIPTS).map(
  ([id, script]) => lessonOfStory(id, script),
);

/**
 * Maps a classic scene to the story that shows the same events. A classic scene is a lesson that
 * reproduces a well-known figure. To avoid duplicates, the Learn page and the search list the scene
 * but not its story.
 */
export const STORY_BY_CLASSIC_SCENE: Readonly<Record<string, StoryId>> = {
  proof: 'board-proof',
  'strict-quorum': 'board-quorum-read',
  'match-result': 'board-match-result',
};

/** The stories that do not duplicate a classic scene. */
export const STANDALONE_STORIES = WHITEBOARD_STORIES.filter(
  ({ id }) => !Object.values<string>(STORY_BY_CLASSIC_SCENE).includes(id),
);

/**
 * Maps the id of a scene (a short scripted run that answers a common question) to a matching story.
 * A scene is listed only if its answer depends on the order of messages.
 */
export const STORY_BY_ANSWER_SCENE: Readonly<Record<string, StoryId>> = {
  staleFollower: 'board-match-result',
  catchesUp: 'board-match-result',
  backInTime: 'board-quorum-read',
  'lagging-follower': 'board-own-write',
  retried: 'board-retry',
  readIndex: 'board-deposed-leader',
};
