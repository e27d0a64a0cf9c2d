/**
 * Converts a story, which is a scripted sequence of whiteboard steps, to a lesson. The conversion
 * builds the lesson's run directly, without playing the steps on a whiteboard. A test checks that
 * playing them there gives the same run.
 */
import type {
  ReadingCondition,
  Lesson,
  LessonIntervention,
} from '../../../formats/lesson/types.ts';
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import type { ClientRequest, MessageSelector } from '../../../engine/scenario/types.ts';
import { BOARD_START_MICROS } from '../../../engine/scenario/board-run.ts';
import {
  BOARD_SERVICE_ID,
  STEP_MICROS,
  SUBSTEP_MICROS,
  emptyBoardRun,
  boardLanes,
  completeSettings,
} from '../../../whiteboard/model.ts';
import type { BoardSettings } from '../../../whiteboard/model.ts';

/**
 * One action on the whiteboard, such as sending a request or delivering a message. A lesson step
 * consists of one or more moves.
 */
export interface StoryMove {
  readonly interventions: readonly LessonIntervention[];
  /** The delivery of the reply, which follows shortly after the interventions. */
  readonly reply?: LessonIntervention;
  /**
   * The time of the move. Set only for a move that fires a timer, because it must wait for the
   * timer's deadline. Moves on the whiteboard begin at fixed intervals, so the value is the
   * deadline rounded up to the next such time.
   */
  readonly at?: Micros;
}

/** The script of a story, which is a lesson that is played on the whiteboard. */
export interface StoryScript {
  readonly settings: Partial<BoardSettings>;
  readonly key?: string;
  /** The moves and assertions of each lesson step, keyed by the text key of the step's caption. */
  readonly steps: Readonly<Record<string, readonly [readonly StoryMove[], ...ReadingCondition[]]>>;
}

/** Returns a whiteboard move that consists of the given interventions. */
export const storyMove = (...interventions: LessonIntervention[]): StoryMove => ({ interventions });

/**
 * Returns a move in which `client` sends a request to `host`. If `host` is omitted, the client uses
 * the same host as before.
 */
export const requestMove = (client: string, request: ClientRequest, host?: string): StoryMove =>
  storyMove(...(host ? [{ kind: 'move', client, host } as const] : []), {
    kind: 'invoke',
    client,
    request,
  });

const REPLIES: Partial<Record<MessageSelector['class'], MessageSelector['class']>> = {
  copy: 'answer',
  request: 'answer',
  vote: 'vote',
};

/**
 * Returns a move that delivers a message and then its reply. `client` and `operation` identify the
 * client request to which the message belongs.
 */
export function deliveryMove(
  kind: MessageSelector['class'],
  [from, to]: [string, string],
  client?: string,
  operation = 0,
): StoryMove {
  const serves = client && { serves: { client, operation } };
  const release = (name: MessageSelector): LessonIntervention => ({
    kind: 'message',
    action: 'release',
    message: { ...name, ...serves },
  });
  const reply = REPLIES[kind];
  return {
    ...storyMove(release({ class: kind, between: [from, to] })),
    ...(reply && { reply: release({ class: reply, between: [to, from] }) }),
  };
}

/** How long each move takes to play, in real seconds. */
const MOVE_SECONDS = 0.4;

export function lessonOfStory(id: string, { settings, key = 'x', steps }: StoryScript): Lesson {
  const complete = completeSettings(settings);
  const { scenario, seed } = emptyBoardRun(complete);
  let next = STEP_MICROS;
  const written = Object.entries(steps).map(([caption, [moves, ...assertions]], index, all) => {
    const start = moves[0]?.at ?? next;
    next = start + moves.length * STEP_MICROS;
    const interventions = moves.flatMap(({ interventions: own, reply }, position) => [
      ...own.map((intervention) => ({ ...intervention, after: position * STEP_MICROS })),
      ...(reply ? [{ ...reply, after: position * STEP_MICROS + SUBSTEP_MICROS }] : []),
    ]);
    return {
      caption,
      startsAt: start - 1,
      interventions,
      duration: next - start,
      speed: STEP_MICROS / SECOND / MOVE_SECONDS,
      assertions,
      ...(index === all.length - 1 && { decisive: true as const }),
    };
  });
  const rows = boardLanes(complete);
  const mechanism = { view: 'sequence', from: BOARD_START_MICROS, span: next, rows } as const;
  const first = { ...written[0], shown: { service: BOARD_SERVICE_ID, key }, mechanism };
  return {
    version: 1,
    id,
    map: false,
    run: { scenario, seed },
    startsAt: STEP_MICROS - 1,
    steps: [first, ...written.slice(1)],
  };
}
