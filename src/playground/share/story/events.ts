/** Finds the faults, repairs and changes of mode in a run, and chooses those that did most harm. */
import { SECOND } from '../../../engine/internal.ts';
import type { Intervention, Micros } from '../../../engine/internal.ts';
import type { RunSummary } from '../../../worker/shared/summary-types.ts';
import type { Harm } from './harm.ts';

export interface StoryEvent {
  readonly at: Micros;
  /** The last moment before the next event, or the story's end. */
  readonly until: Micros;
  readonly actions: readonly Intervention[];
  /** True if it leaves no fault in force. */
  readonly repairsAll: boolean;
}

/** Faults that follow each other more closely, such as taps on several cables, are one event. So are repairs. */
const TOGETHER: Micros = SECOND;

const isRepair = ({ kind }: Intervention): boolean =>
  /heal|restart|resume|unblock|release/.test(kind);

/** One press can repair faults of every kind, also those that a setting ends. */
const belongTogether = (one: Intervention, next: Intervention): boolean =>
  next.at === one.at || (next.at - one.at < TOGETHER && isRepair(one) === isRepair(next));

export function eventsOf(
  interventions: readonly Intervention[],
  { time, faultyStretches }: RunSummary,
): StoryEvent[] {
  const groups: Intervention[][] = [];
  for (const intervention of interventions.toSorted((a, b) => a.at - b.at)) {
    if (intervention.kind === 'invoke' || intervention.at > time) continue;
    const latest = groups.at(-1);
    if (latest && belongTogether(latest.at(-1)!, intervention)) latest.push(intervention);
    else groups.push([intervention]);
  }
  return groups.map((actions, index) => ({
    at: actions[0]!.at,
    until: (groups[index + 1]?.[0]!.at ?? time + 1) - 1,
    actions,
    repairsAll: faultyStretches.some(({ until }) => until === actions.at(-1)!.at),
  }));
}

/** What a stretch was like, each from 0 to 1: its failed requests, its anomalies, and whether it ended partitioned. */
function situationIn({ series, wholeRun, periods }: RunSummary, from: Micros, until: Micros) {
  let requests = 0;
  let answered = 0;
  for (const second of series.filter(({ at }) => at >= from && at < until)) {
    requests += second.closed + second.down;
    answered += second.answered;
  }
  const anomaliesBy = (time: Micros) =>
    wholeRun.anomalySeries[Math.floor(time / SECOND)] ?? wholeRun.anomalies;
  const shareOf = (count: number) => Math.min(1, count / Math.max(1, requests));
  const sides = periods.findLast(({ since }) => since <= until)?.sides.length ?? 1;
  return [
    shareOf(requests - answered),
    shareOf(anomaliesBy(until) - anomaliesBy(from)),
    1 - 1 / sides,
  ];
}

/** These are news even in a run without requests. */
const WEIGHTS: Partial<Record<Intervention['kind'], number>> = {
  switch: 1,
  crash: 0.2,
  pause: 0.2,
};

/** How many failed requests one request of each kind counts as. */
const GRAVITY: Record<Harm['kind'], number> = { failed: 1, wrong: 2, lost: 5 };

/** The `count` events that did most harm, in the order of time. Of equals, those that changed the situation most. */
export function weightiest(
  events: readonly StoryEvent[],
  summary: RunSummary,
  harms: readonly Harm[],
  count: number,
) {
  const weighed = events.map((event, index) => {
    const before = situationIn(summary, events[index - 1]?.at ?? 0, event.at - 1);
    const changes = situationIn(summary, event.at, event.until).map((now, at) => now - before[at]!);
    const own = Math.max(...event.actions.map(({ kind }) => WEIGHTS[kind] ?? 0));
    // What gets worse explains the outcome, and so counts for more than what gets better.
    const change = changes.reduce((sum, one) => sum + Math.max(one, -one / 4), own);
    // The last repair explains the map on which the story ends.
    const isEnding = event.repairsAll && event === events.at(-1);
    const worsening = Math.max(0.001, changes[0]! + changes[1]!);
    return { event, harm: 0, change: isEnding ? 10 : change, worsening };
  });
  const latest = (time: Micros, fits: (action: Intervention) => boolean) =>
    weighed.findLast(({ event }) => event.at <= time && event.actions.some(fits)) ?? [];
  for (const { kind, count: requests, at, lostAt, faults } of harms) {
    const causes = faults.flatMap(({ since }) => latest(since, (one) => !isRepair(one)));
    // A write that a partition dooms is lost by the repair.
    const repair = faults.some(({ until }) => until <= (lostAt ?? -1)) && latest(lostAt!, isRepair);
    const cause = faults.length > 0 ? causes : latest(at, (one) => one.kind === 'switch');
    const blamed = new Set([repair || cause].flat());
    // Overlapping faults share the harm by how much worse each made things.
    const total = [...blamed].reduce((sum, { worsening }) => sum + worsening, 0);
    for (const one of blamed) one.harm += GRAVITY[kind] * requests * (one.worsening / total);
  }
  const chosen = weighed
    .toSorted((a, b) => Math.round(b.harm) - Math.round(a.harm) || b.change - a.change)
    .slice(0, count);
  return weighed.filter((one) => chosen.includes(one)).map(({ event }) => event);
}
