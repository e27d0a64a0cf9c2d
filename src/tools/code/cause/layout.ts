/** Reads a failing run: its steps and stops in the order of time, and what became of their messages. */
import type { Micros, Scenario } from '../../../engine/internal.ts';
import type { CauseMessage, CauseStep, FailingRun } from '../../model.ts';

/** No message takes this long unless it was held back, or its receiver was paused. */
const DELAYED: Micros = 100_000;
const STOPS = ['crash', 'restart', 'pause', 'resume'] as const;

type Row = { readonly at: Micros; readonly replica: number } & (
  | { readonly kind: 'step'; readonly step: CauseStep }
  | { readonly kind: (typeof STOPS)[number] }
);

/** A verdict may cite several steps, such as two elections. The last one completes the violation. */
export const failingStepOf = ({ cause: { failing }, trace }: FailingRun): number =>
  failing.length > 0 ? Math.max(...failing) : trace.length - 1;

export const delayOf = ({ at, trigger }: CauseStep): Micros | null =>
  trigger.kind === 'message' && at - trigger.message.sentAt >= DELAYED
    ? at - trigger.message.sentAt
    : null;

/** A message sent just before the run's end may only be on its way. */
export const lostIn = ({ sent }: CauseStep, end: Micros): CauseMessage[] =>
  sent.filter(({ receivedBy, sentAt }) => receivedBy === null && end - sentAt >= DELAYED);

export function rowsOf({ run, cause: { steps }, at: end }: FailingRun): Row[] {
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
  // An entry is known by its term, a version by its value, and a request by its kind.
  const [name, inner] =
    Object.entries(value).find(([one]) => ['term', 'value', 'kind'].includes(one)) ?? [];
  return name === undefined || typeof inner === 'object' ? '{…}' : `{${name} ${brief(inner)}}`;
}

/** A message's fields besides its kind, short enough for a line. */
export function fieldsOf({ json, kind }: Pick<CauseMessage, 'json' | 'kind'>): string[] {
  const message: unknown = JSON.parse(json);
  if (typeof message !== 'object' || message === null || Array.isArray(message))
    return message === kind ? [] : [brief(message)];
  return Object.entries(message)
    .filter(([, value]) => value !== kind)
    .slice(0, FIELDS_MAX)
    .map(([name, value]) => `${name.slice(0, TEXT_MAX)}\u00a0${brief(value)}`);
}

/** Where a line of the tested code is after an edit above or below it. Undefined if it cannot be found. */
export function lineNow(line: number, tested: string, source: string): number | undefined {
  const before = tested.split('\n');
  const after = source.split('\n');
  return [line, line + after.length - before.length].find(
    (one) => after[one - 1] === before[line - 1],
  );
}
