/** Finds the event times that the timeline's Next and Previous buttons jump between. */
import { bisectLeft } from 'd3-array';
import type { TimelineEventKind, StepTarget } from '../shared/messages.ts';
import { playedInterventions } from '../../engine/internal.ts';
import type { Intervention, Micros, Simulation } from '../../engine/internal.ts';

/** The times that the timeline can step to, for each kind of event. */
export type EventTimesByKind = Readonly<Record<StepTarget, readonly Micros[]>>;

/**
 * Returns the times at which an intervention starts or ends a fault. A storm (timed message loss)
 * has both a start and an end.
 */
function faultTimes(intervention: Intervention): readonly Micros[] {
  if ('client' in intervention || intervention.kind === 'members') return [];
  return intervention.kind === 'storm'
    ? [intervention.at, intervention.at + intervention.duration]
    : [intervention.at];
}

/**
 * Collects the event times that the user can step to. Each call to `read` returns only the times
 * that earlier calls did not return.
 */
export class EventTimeReader {
  private since: Micros = -1;
  private notesRead = 0;
  private leaderChangesRead = 0;
  private violationsRead = 0;
  /** The index of the first operation that may still be unfinished. */
  private firstPendingIndex = 0;

  read(simulation: Simulation): EventTimesByKind {
    const { now, moments, history, played: run, scenario } = simulation;
    const { violations } = simulation.measures();
    const { since } = this;
    const isNew = (at: Micros): boolean => at > since && at <= now;
    const fault = playedInterventions(scenario, run).flatMap(faultTimes).filter(isNew);
    const violationsRead = violations.slice(this.violationsRead);
    const contradiction = [
      ...violationsRead.map(({ time }) => time),
      ...moments.unsafe.filter(isNew),
    ];
    const operations = history.slice(this.firstPendingIndex);
    const asked = operations.map(({ invokedAt }) => invokedAt).filter(isNew);
    const ended = operations.filter(({ outcome, finishedAt }) => outcome && isNew(finishedAt));
    const answers = ended.map(({ finishedAt }) => finishedAt);
    const leaderChangesRead = moments.led.slice(this.leaderChangesRead);
    const noted: Micros[] = [];
    for (; this.notesRead < moments.times.length; this.notesRead++)
      noted.push(moments.times.at(this.notesRead)!);
    this.since = now;
    this.leaderChangesRead = moments.led.length;
    this.violationsRead = violations.length;
    while (history[this.firstPendingIndex]?.outcome) this.firstPendingIndex++;
    const decision = [...answers, ...leaderChangesRead];
    const event = [...noted, ...asked, ...answers, ...fault, ...contradiction];
    const byHand = run.interventions.map(({ at }) => at).filter(isNew);
    // Collect the times at which presenter view pauses. If there is background traffic, leave out its replies, or the
    // pauses would be too frequent.
    const isQuiet = (scenario.crowd?.size ?? 0) === 0;
    const narrated = [
      ...ended
        .filter((operation) => isQuiet || operation.byHand)
        .map(({ finishedAt }) => finishedAt),
      ...fault,
      ...violationsRead
        .filter(({ blame }) => isQuiet || history[blame]?.byHand)
        .map(({ time }) => time),
      ...byHand,
    ];
    return { event, decision, fault, contradiction, narrated };
  }
}

export const eventTimesOf = (simulation: Simulation): EventTimesByKind =>
  new EventTimeReader().read(simulation);

/** Accumulates a running simulation's event times, for the timeline's Next and Previous buttons. */
export class EventTimeIndex {
  private readonly reader = new EventTimeReader();
  private readonly times: Record<StepTarget, Micros[]> = {
    event: [],
    decision: [],
    fault: [],
    contradiction: [],
    narrated: [],
  };

  /** Returns the sorted event times for each kind of event. The arrays are reused: later calls append to them. */
  read(simulation: Simulation): EventTimesByKind {
    const added = this.reader.read(simulation);
    for (const [stride, moments] of Object.entries(this.times))
      for (const at of Float64Array.from(added[stride as StepTarget]).sort()) moments.push(at);
    return this.times;
  }
}

export function adjacentEventTime(
  moments: readonly Micros[],
  from: Micros,
  direction: 1 | -1,
): Micros | null {
  let nearest: Micros | null = null;
  for (const at of moments) {
    const ahead = (at - from) * direction;
    if (ahead > 0 && (nearest === null || ahead < (nearest - from) * direction)) nearest = at;
  }
  return nearest;
}

/**
 * Counts the events of each kind in each interval between consecutive `edges`, up to `until`. All times must be
 * ascending.
 */
export function countEventsPerColumn(
  steps: EventTimesByKind,
  edges: readonly Micros[],
  until: Micros,
): Readonly<Record<TimelineEventKind, readonly number[]>> {
  const count = (moments: readonly Micros[]): number[] => {
    const upTo = edges.map((edge) => bisectLeft(moments, Math.min(edge, Math.floor(until) + 1)));
    return upTo.slice(1).map((sum, column) => sum - upTo[column]!);
  };
  return {
    event: count(steps.event),
    decision: count(steps.decision),
    fault: count(steps.fault),
    contradiction: count(steps.contradiction),
  };
}
