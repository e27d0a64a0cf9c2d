/**
 * Describes a failure of the user's protocol, and each step of the failing run, in sentences. The
 * page and the command line both use them.
 */
import { timeLimitsOf } from '../../model.ts';
import type { OperationRecord, Scenario } from '../../../engine/internal.ts';
import type { CauseMessage, CauseStep, Counterexample, FailingRun } from '../../model.ts';
import type { Messages } from '../../../ui/text/en.ts';
import { duration, list, formatSimTime } from '../../../ui/text/format.ts';
import { placeName } from '../../../ui/text/names.ts';
import {
  requestOutcomeText,
  requestOperationText,
  clientName,
  raftViolationText,
} from '../counterexample-text.ts';
import type { CodeMessages } from '../text/en.ts';
import { triggerMessageDelay, abbreviateMessageFields, lostMessagesOfStep } from './layout.ts';

/** The text catalogues and the failing run, which every function in this file needs. */
export interface FailureTextContext {
  readonly text: CodeMessages;
  readonly words: Messages;
  readonly failing: FailingRun;
}

/**
 * A sentence about a step. `line` is the number of the related line in the code that was tested.
 */
export interface StepSentence {
  readonly text: string;
  readonly line?: number | undefined;
  readonly kind?: 'change' | 'fault' | 'state';
}

export function replicaName({ words, failing }: FailureTextContext, replica: number): string {
  const hosts = Object.values((failing.run.scenario as Scenario).services).flatMap(
    (service) => service.hosts,
  );
  return placeName(words, hosts[replica]!);
}

const messageText = (message: CauseMessage): string =>
  `${message.kind} (${abbreviateMessageFields(message).join(', ')})`.trimStart();

const requestOf = ({ failing }: FailureTextContext, id: number) =>
  failing.requests.find((request) => request.id === id)!;

const askedText = (
  { text, words, failing }: FailureTextContext,
  request: OperationRecord,
): string => `${clientName(words, failing.run, request)}, ${requestOperationText(text, request)}`;

/**
 * Rewrites a serialised Set of simple values, `{"new Set":[1,2]}`, in the readable form `Set
 * {1,2}`.
 */
const formatSets = (json: string): string =>
  json.replaceAll(/\{"new Set":\[([^[\]]*)]}/g, 'Set {$1}');

function stateText({ cause }: CodeMessages, { declared, timers }: CauseStep): string {
  const pending =
    timers.length > 0 ? cause.timers({ timerNames: timers.join(', ') }) : cause.noTimer;
  if (!declared) return pending;
  const { role, term, commitIndex, log } = declared;
  const committed =
    log.length > 0 ? [cause.committedOf({ count: commitIndex, total: log.length })] : [];
  return [role, `${cause.term} ${term}`, ...committed, pending].join('; ');
}

/** Returns a step's heading: the replica's name and the event that triggered its handler. */
export function stepTitle(
  telling: FailureTextContext,
  { replica, trigger, handlerLine }: CauseStep,
): StepSentence {
  const { cause } = telling.text;
  const event =
    trigger.kind === 'message'
      ? `${cause.receives({ sender: replicaName(telling, trigger.message.from) })} ${messageText(trigger.message)}`
      : trigger.kind === 'request'
        ? `${cause.request} ${askedText(telling, requestOf(telling, trigger.operation))}`
        : trigger.kind === 'timer'
          ? `${cause.timer} ${trigger.name}`
          : cause[trigger.kind];
  return { text: `${replicaName(telling, replica)} ${event}`, line: handlerLine };
}

/**
 * Returns the sentences below a step's heading. They say whether its message was late or a
 * duplicate, and what the step changed, sent and answered.
 */
export function stepDetails(telling: FailureTextContext, step: CauseStep): StepSentence[] {
  const { text, failing } = telling;
  const { cause } = text;
  const delay = triggerMessageDelay(step);
  const sends = step.sent
    .filter(({ json }, at) => step.sent.findIndex((other) => other.json === json) === at)
    .map((message) => {
      const receivers = (all: readonly CauseMessage[]): string =>
        [
          ...new Set(
            all.flatMap(({ json, to }) => (json === message.json ? replicaName(telling, to) : [])),
          ),
        ].join(', ');
      const placeNames = receivers(lostMessagesOfStep(step, failing.at));
      const sent = `${cause.sends({ receiver: receivers(step.sent) })} ${messageText(message)}`;
      return {
        text: placeNames ? `${sent}; ${cause.lost({ placeNames })}` : sent,
        line: message.line,
      };
    });
  const answerLine = step.calls.find(({ method }) => ['reply', 'refuse'].includes(method))?.line;
  const answers = step.answered
    .map((id) => requestOf(telling, id))
    .map((request) => ({
      text: `${cause.answers} ${askedText(telling, request)}${request.outcome ? `: ${requestOutcomeText(text, request)}` : ''}`,
      line: answerLine,
    }));
  const { trigger } = step;
  const isDuplicate =
    trigger.kind === 'message' &&
    failing.trace[trigger.message.sentBy]!.sent.some(
      ({ to, json, receivedBy }) =>
        to === step.replica && json === trigger.message.json && (receivedBy ?? Infinity) < step.id,
    );
  return [
    ...(isDuplicate ? [{ text: cause.duplicate, kind: 'fault' as const }] : []),
    ...(delay === null
      ? []
      : [{ text: cause.late({ time: duration(delay) }), kind: 'fault' as const }]),
    ...step.changes.map(({ field, before = cause.none, after = cause.none }): StepSentence => ({
      text: `${field}: ${formatSets(before)} → ${formatSets(after)}`,
      kind: 'change',
    })),
    ...sends,
    ...answers,
    step.hasThrown
      ? { text: cause.threw, kind: 'fault' }
      : { text: stateText(text, step), kind: 'state' },
  ];
}

/**
 * Describes a liveness failure: the protocol made no progress during the fault-free ("calm") period
 * at the end of the run. The sentences say which replicas were connected, and what each replica was
 * still waiting for.
 */
function calmSentences(
  telling: FailureTextContext,
  { from, members, change }: NonNullable<Counterexample['calm']>,
): string[] {
  const { text, words, failing } = telling;
  const { calm } = text.cause;
  const names = (replicas: readonly number[]) =>
    list(
      replicas.map((replica) => replicaName(telling, replica)),
      words.and,
    );
  const others = [...(failing.run.scenario as Scenario).hosts.keys()].filter(
    (replica) => !members.includes(replica),
  );
  const waits = members.map((member) => {
    const last = failing.trace.findLast(({ replica }) => replica === member)!;
    const { declared } = last;
    const isIdle =
      !declared || (declared.role === 'leader' && declared.commitIndex === declared.log.length);
    const awaited = isIdle ? '' : ` ${calm.waits[declared.role]}`;
    return `${replicaName(telling, member)}${awaited} (${stateText(text, last)})`;
  });
  const period = [
    calm.connected({ time: formatSimTime(from), placeNames: names(members) }),
    ...(others.length > 0 ? [calm.cutOff({ placeNames: names(others) })] : []),
    calm[change ? 'noAnswer' : 'noLeader']({ time: duration(failing.at - from) }),
  ];
  return [period.join(' '), ...waits];
}

/**
 * Returns the sentences that explain a failure in more detail than its heading does. There may be
 * none.
 */
export function failureSentences(
  telling: FailureTextContext,
  { kind, raft, calm, operation }: Counterexample,
): string[] {
  const { text, failing } = telling;
  if (raft) return [raftViolationText(text, raft, (replica) => replicaName(telling, replica))];
  if (calm) return calmSentences(telling, calm);
  const { grace } = timeLimitsOf(failing.run.scenario as Scenario);
  if (kind === 'no-leader')
    return [text.cause.noLeader({ time: formatSimTime(failing.at), duration: duration(grace) })];
  const asked = failing.trace.find(
    ({ trigger }) => trigger.kind === 'request' && trigger.operation === operation?.id,
  );
  const isLeftAtFollower =
    kind === 'unanswered' &&
    asked?.declared?.role === 'follower' &&
    !failing.trace.some(({ sent }) =>
      sent.some(({ json }) => json.includes(`"id":${operation!.id}`)),
    );
  return isLeftAtFollower
    ? [text.cause.mayForward({ place: replicaName(telling, asked.replica) })]
    : [];
}
