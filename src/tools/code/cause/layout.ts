/**
 * Helpers for the debugger, which steps through a run in which the user's protocol failed. They
 * list the run's steps in time order, and find the messages that were delayed or lost. A step is
 * one call of a handler on a replica.
 */
import type { Micros, Scenario } from '../../../engine/internal.ts';
import type { CauseMessage, CauseStep, FailingRun } from '../../model.ts';

/**
 * A message counts as delayed if it is in flight for at least this long. That happens only if a
 * fault held the message back, or if its receiver was paused.
 */
const DELAY_THRESHOLD: Micros = 100_000;
const STOPS = ['crash', 'restart', 'pause', 'resume'] as const;

type Row = { readonly at: Micros; readonly replica: number } & (
  | { readonly kind: 'step'; readonly step: CauseStep }
  | { readonly kind: (typeof STOPS)[number] }
);

/**
 * Returns the id of the step at which the run fails. If the failure involves several steps, such as
 * two elections, this is the last of them, which completes the violation.
 */
export const failingStepOf = ({ cause: { failing }, trace }: FailingRun): number =>
  failing.length > 0 ? Math.max(...failing) : trace.length - 1;

/**
 * Returns how long the message that triggered a step was in flight, or null if the step was not
 * triggered by a delayed message.
 */
export const triggerMessageDelay = ({ at, trigger }: CauseStep): Micros | null =>
  trigger.kind === 'message' && at - trigger.message.sentAt >= DELAY_THRESHOLD
    ? at - trigger.message.sentAt
    : null;

/**
 * Returns the messages that a step sent and that were never received. A message that was sent just
 * before the run's `end` is not included, because it may still be in flight.
 */
export const lostMessagesOfStep = ({ sent }: CauseStep, end: Micros): CauseMessage[] =>
  sent.filter(({ receivedBy, sentAt }) => receivedBy === null && end - sentAt >= DELAY_THRESHOLD);

/**
 * Returns the steps that led to the failure, together with the crashes, restarts, pauses and
 * resumes, in time order.
 */
export function failureTimelineRows({ run, cause: { steps }, at: end }: FailingRun): Row[] {
  const { hosts } = run.scenario as Scenario;
  const stops = run.interventions.flatMap((fault): Row[] => {
    const kind = STOPS.find((stop) => stop === fault.kind);
    if (!kind || !('host' in fault) || fault.at > end) return [];
    const replica = hosts.findIndex(({ id }) => id === fault.host);
    const isStep = steps.some(
      (step) => step.trigger.kind === kind && step.replica === replica && step.at === fault.at,
    );
    return isStep ? [] : [{ kind, at: fault.at, replica }];
  });
  const own = steps.map((step): Row => ({
    kind: 'step',
    at: step.at,
    replica: step.replica,
    step,
  }));
  return [...stops, ...own].toSorted((a, b) => a.at - b.at);
}

const FIELDS_MAX = 6;
const TEXT_MAX = 24;

function brief(value: unknown): string {
  if (Array.isArray(value)) {
    const items = value.slice(0, FIELDS_MAX).map(brief);
    return `[${items.join(', ')}${value.length > FIELDS_MAX ? ', …' : ''}]`;
  }
  if (typeof value !== 'object' || value === null) return String(value).slice(0, TEXT_MAX);
  // Abbreviate an object to its most telling field: the term of a log entry, the value of a
  // version, or the kind of a request.
  const [name, inner] =
    Object.entries(value).find(([field]) => ['term', 'value', 'kind'].includes(field)) ?? [];
  return name === undefined || typeof inner === 'object' ? '{…}' : `{${name} ${brief(inner)}}`;
}

/** Returns a message's fields other than its kind, abbreviated so that they fit on one line. */
export function abbreviateMessageFields({
  json,
  kind,
}: Pick<CauseMessage, 'json' | 'kind'>): string[] {
  const message: unknown = JSON.parse(json);
  if (typeof message !== 'object' || message === null || Array.isArray(message))
    return message === kind ? [] : [brief(message)];
  return Object.entries(message)
    .filter(([, value]) => value !== kind)
    .slice(0, FIELDS_MAX)
    .map(([name, value]) => `${name.slice(0, TEXT_MAX)}\u00a0${brief(value)}`);
}

/**
 * Maps a line number in the code that was tested to its number in the current `source`. Two
 * positions are tried: the same distance from the start of the code, and the same distance from the
 * end. So the line is found if the user has edited only below it, or only above it. Otherwise the
 * result may be undefined.
 */
export function lineInEditedSource(
  line: number,
  tested: string,
  source: string,
): number | undefined {
  const before = tested.split('\n');
  const after = source.split('\n');
  return [line, line + after.length - before.length].find(
    (candidate) => after[candidate - 1] === before[line - 1],
  );
}
