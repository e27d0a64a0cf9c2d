/** What the live metrics show: the figures of now, the strip's cells, and what the recent faults cost. */
import { isAnomaly, isAnswer } from '../measure/outcomes/judge.ts';
import { countRecent } from '../measure/outcomes/recent.ts';
import { countSample } from '../measure/outcomes/sample.ts';
import { isDueIn } from '../measure/outcomes/membership.ts';
import { EVERYONE, INSTANT, STRIP_SPAN, WHOLE_RUN } from '../measure/outcomes/types.ts';
import type {
  OutcomeSecond,
  OutcomeWindow,
  Outcomes,
  RecentCounts,
  SampleCounts,
} from '../measure/outcomes/types.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';
import type { Side } from '../scenario/sides.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { Partition } from './fault-timeline.ts';
import { counterAt } from './outcomes.ts';
import type { OutcomeCounter, OutcomeScope } from './outcomes.ts';

/** One side of a partition. Sides beyond the second share the third lane. Without a partition, `sides` is empty. */
export interface SideLane {
  readonly id: number;
  readonly sides: readonly Side[];
}

export interface RecentOutcomes extends RecentCounts {
  /** Null for the present. Otherwise the window that a step names, or the latest in which anything was asked. */
  readonly window: OutcomeWindow | null;
  readonly lanes: readonly (SideLane & RecentCounts)[];
  /** By the index of the client's site. */
  readonly byPlace: readonly SampleCounts[];
  /** How many of the answers came at the first try. */
  readonly firstTry: number;
}

/** A fault's window, and its price. */
export type FaultBand = Pick<
  Outcomes<Side>,
  'window' | 'availability' | 'sides' | 'anomalies' | 'down'
>;

export interface LiveOutcomes {
  readonly now: RecentOutcomes;
  /** What the verdict covers: the named window, else the run since its last switch of mode. */
  readonly judged: Outcomes<Side>;
  readonly latestAnswers: { readonly count: number; readonly wrong: number };
  /** Of the latest partition. */
  readonly lanes: readonly SideLane[];
  /** The latest fault and those before it on the strip, oldest first. */
  readonly bands: readonly FaultBand[];
}

const MOST_LANES = 3;
const MOST_BANDS = 6;
const LATEST_ANSWERS = 20;

/** A side without clients has no lane. The largest comes first. */
function lanesOf({ scenario }: Simulation, counter: OutcomeCounter, partition?: Partition | null) {
  const asked = counter.wholeRun.places.bySide(partition?.sideOf);
  const homes = scenario.clients.map(({ site }) => {
    const place = scenario.sites.findIndex(({ id }) => id === site);
    return partition?.sideOf(place);
  });
  const sides = (partition?.sides ?? [])
    .filter(({ id }) => id in asked || homes.includes(id))
    .toReversed()
    .sort((a, b) => b.hosts.length - a.hosts.length);
  const own = sides.slice(0, MOST_LANES);
  const lanes: SideLane[] = own.map(({ id }, at) => ({
    id,
    sides: sides.slice(at, at < MOST_LANES - 1 ? at + 1 : undefined),
  }));
  const laneByPlace = scenario.sites.map((_, place) => {
    const side = partition?.sideOf(place);
    return (own.find(({ id }) => id === side) ?? own.at(-1))?.id ?? EVERYONE;
  });
  return {
    lanes: lanes.length > 0 ? lanes : [{ id: EVERYONE, sides: [] }],
    laneByPlace,
  };
}

function recentOutcomes(
  simulation: Simulation,
  counter: OutcomeCounter,
  scope: OutcomeScope,
): RecentOutcomes {
  const { judge, faults, seconds } = counter;
  const { now } = simulation;
  const named = counter.window(scope);
  const isNamed = named.kind === 'named';
  // The latest request decides, so that a figure never expires.
  const window = isNamed ? named : faults.periodAt(seconds.latestDueAt ?? now, now);
  const { since } = window;
  const until = (window.until ?? now + 1) - 1;
  const { lanes, laneByPlace } = lanesOf(simulation, counter, faults.latestPartition(window, now));
  const span = { since, until, isWhole: isNamed };
  const counted = lanes.map(({ id }) =>
    countRecent(judge, seconds, span, ({ place }) => laneByPlace[place] === id),
  );
  const all = counted.flatMap(({ requests }) => requests);
  const overall = lanes.length > 1 ? countRecent(judge, seconds, span, () => true) : counted[0]!;
  return {
    ...overall.counts,
    ...countSample(judge, all),
    window: isNamed || window.until !== null ? window : null,
    lanes: lanes.map((lane, at) => ({ ...lane, ...counted[at]!.counts })),
    byPlace: simulation.scenario.sites.map((_, site) =>
      countSample(
        judge,
        all.filter(({ place }) => place === site),
      ),
    ),
    firstTry: countSample(
      judge,
      all.filter((request) => !judge.isRetried(request)),
    ).answered,
  };
}

function latestAnswersOf({ judge, seconds }: OutcomeCounter, window: OutcomeWindow) {
  const answers = { count: 0, wrong: 0 };
  for (
    let at = seconds.lastDueBy(window.until ?? Infinity);
    at >= 0 && answers.count < LATEST_ANSWERS;
    at--
  ) {
    const request = seconds.settled[at]!;
    if (judge.endOf(request) < window.since) break;
    const outcome = judge.outcome(request);
    if (!isAnswer(outcome) || !isDueIn(window, judge.dueAt(request))) continue;
    answers.count++;
    if (isAnomaly(outcome)) answers.wrong++;
  }
  return answers;
}

function bandsOf(counter: OutcomeCounter, scope: OutcomeScope): FaultBand[] {
  const { now } = counter.judge.source;
  const bands: FaultBand[] = [];
  for (let end = now + 1; bands.length < MOST_BANDS;) {
    const found = counter.faultWindow(scope, end - 1);
    if (!found) break;
    const window = { ...found, until: found.until ?? (end > now ? null : end) };
    if (bands.length > 0 && window.until! < now - STRIP_SPAN) break;
    end = window.since;
    if ((window.until ?? Infinity) - window.since < INSTANT) continue;
    const { availability, sides, anomalies, down } = counter.count(window);
    bands.unshift({ window, availability, sides, anomalies, down });
  }
  return bands;
}

export function countLive(
  simulation: Simulation,
  scope: OutcomeScope = {},
): { readonly series: readonly OutcomeSecond[]; readonly live: LiveOutcomes } {
  const counter = counterAt(simulation, scope.keySubset);
  const { judge, faults, includesRequest } = counter;
  const { now, scenario, played } = simulation;
  const { lanes, laneByPlace } = lanesOf(simulation, counter, faults.latestSplit(now));
  const series = counter.seconds.read(judge, includesRequest, laneByPlace, faults.faultChangeTimes);
  const named = counter.window(scope);
  const since = playedInterventions(scenario, played).reduce(
    (latest, { kind, at }) => (kind === 'switch' && at <= now ? Math.max(latest, at) : latest),
    0,
  );
  const sinceSwitch: OutcomeWindow = since > 0 ? { ...WHOLE_RUN, kind: 'named', since } : WHOLE_RUN;
  const window = named.kind === 'named' ? named : sinceSwitch;
  return {
    series,
    live: {
      now: recentOutcomes(simulation, counter, scope),
      judged: counter.count(window),
      latestAnswers: latestAnswersOf(counter, window),
      lanes,
      bands: bandsOf(counter, scope),
    },
  };
}
