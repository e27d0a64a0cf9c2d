/**
 * Computes the data for the live metrics: the counts of the most recent requests, the per-second
 * series for the time line, and the number of requests that each recent fault affected.
 */
import type { AnyRequest } from '../measure/outcomes/judge.ts';
import { countRecentRequests } from '../measure/outcomes/recent.ts';
import { countAnswers, summariseRequests } from '../measure/outcomes/sample.ts';
import { WHOLE_RUN_WINDOW } from '../measure/outcomes/types.ts';
import type {
  AnswerCounts,
  OutcomesInSecond,
  OutcomeWindow,
  Outcomes,
  RecentCounts,
  RequestSummary,
} from '../measure/outcomes/types.ts';
import { amountOf } from '../model.ts';
import type { Micros } from '../model.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';
import type { HostSide } from '../scenario/sides.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { faultBandsOf } from './fault-bands.ts';
import type { FaultBand } from './fault-bands.ts';
import { sideLanesOf } from './side-lanes.ts';
import type { SideLane } from './side-lanes.ts';
import { outcomeCounterFor } from './outcomes.ts';
import type { OutcomeCounter, OutcomeScope } from './outcomes.ts';

/** The counts of the most recent requests, which the availability and consistency meters show. */
export interface RecentOutcomes extends RecentCounts {
  /**
   * The time window that these counts cover. It is the window that a lesson step or a system
   * specifies, if there is one. Otherwise the run is divided into periods at every fault and
   * repair, and the window is the latest period that had requests. The field is null if that period
   * has not ended, because the counts then describe the present.
   */
  readonly window: OutcomeWindow | null;
  readonly answers: AnswerCounts;
  /**
   * The same counts for each lane of the time line. A lane holds the clients on one side of a
   * partition.
   */
  readonly lanes: readonly (SideLane & RecentCounts & { readonly answers: AnswerCounts })[];
  /** The request counts for the clients at each site, indexed by site. */
  readonly byPlace: readonly RequestSummary[];
  /** The number of requests that were answered without a retry. */
  readonly firstTry: number;
}

/** A summary of the confirmed writes that were permanently lost during the whole run. */
interface ErasedWrites {
  readonly count: number;
  /**
   * How much too high the account's balance is because writes were lost. It is null unless all the
   * lost writes are payments or deposits on one account.
   */
  readonly excess: number | null;
}

export interface LiveOutcomes {
  readonly now: RecentOutcomes;
  /**
   * The outcomes on which the consistency verdict is based. If a lesson step or a system specifies
   * a time window, they cover that window. Otherwise they cover the time since the last switch of
   * consistency mode.
   */
  readonly judged: Outcomes<HostSide>;
  readonly erased: ErasedWrites;
  /** The lanes of the time line, one for each side of the latest partition. */
  readonly lanes: readonly SideLane[];
  /** The run's faults, oldest first. */
  readonly bands: readonly FaultBand[];
}

function recentOutcomes(
  simulation: Simulation,
  counter: OutcomeCounter,
  scope: OutcomeScope,
  judgedSince: Micros,
): RecentOutcomes {
  const { judge, faults, seconds } = counter;
  const { now } = simulation;
  const named = counter.window(scope);
  const isNamed = named.kind === 'named';
  // Choose the window to count. If `scope` names none, use the period (the span between two faults
  // or repairs) of the latest request. The current period would be a worse choice: it may have no
  // requests yet, which would leave the meters empty.
  const window = isNamed ? named : faults.periodAt(seconds.latestDueAt ?? now, now);
  const { since } = window;
  const until = (window.until ?? now + 1) - 1;
  const { lanes, laneByPlace } = sideLanesOf(
    simulation,
    counter,
    faults.latestPartition(window, now),
  );
  const span = { since, until, isWhole: isNamed };
  const counted = lanes.map(({ id }) =>
    countRecentRequests(judge, seconds, span, ({ place }) => laneByPlace[place] === id),
  );
  const all = counted.flatMap(({ requests }) => requests);
  const overall =
    lanes.length > 1 ? countRecentRequests(judge, seconds, span, () => true) : counted[0]!;
  // Count only the answers since `judgedSince`. A mode switch resets the consistency verdict, and
  // the counts should cover the same time as that verdict.
  const answersOf = (requests: readonly AnyRequest[]): AnswerCounts =>
    countAnswers(
      judge,
      requests.filter((request) => judge.dueAt(request) >= judgedSince),
    );
  return {
    ...overall.counts,
    ...summariseRequests(judge, all),
    window: isNamed || window.until !== null ? window : null,
    answers: answersOf(all),
    lanes: lanes.map((lane, at) => ({
      ...lane,
      ...counted[at]!.counts,
      answers: answersOf(counted[at]!.requests),
    })),
    byPlace: simulation.scenario.sites.map((_, site) =>
      summariseRequests(
        judge,
        all.filter(({ place }) => place === site),
      ),
    ),
    firstTry: summariseRequests(
      judge,
      all.filter((request) => !judge.isRetried(request)),
    ).answered,
  };
}

/**
 * Sums up the confirmed writes that are permanently lost. A rolled-back write that a live replica
 * still holds is only at risk, and is not counted.
 */
function erasedWritesOf({ judge, includesRequest }: OutcomeCounter): ErasedWrites {
  const { history, lostWrites, measurer } = judge.source;
  const hasRollback = lostWrites.some(({ cause }) => cause === 'rollback');
  const atRisk = hasRollback ? measurer.writesAtRisk(lostWrites) : undefined;
  const accounts = new Set<string>();
  let count = 0;
  let excess = 0;
  let isMoney = true;
  for (const loss of lostWrites) {
    const write = history.operation(loss.version);
    if (!write || !includesRequest(write) || judge.outcome(write) !== 'lostWrite') continue;
    if (atRisk?.has(loss.version)) continue;
    const { op, service } = write;
    count++;
    accounts.add(`${service}/${op.key}`);
    if (op.f !== 'update' || op.change.kind === 'act') isMoney = false;
    else excess += (op.change.kind === 'pay' ? 1 : -1) * amountOf(op.change);
  }
  return { count, excess: isMoney && accounts.size === 1 ? excess : null };
}

/** Returns the per-second series for the time line, and the numbers for the live metrics. */
export function countLiveOutcomes(
  simulation: Simulation,
  scope: OutcomeScope = {},
): { readonly series: readonly OutcomesInSecond[]; readonly live: LiveOutcomes } {
  const counter = outcomeCounterFor(simulation, scope.keySubset);
  const { judge, faults, includesRequest } = counter;
  const { now, scenario, played } = simulation;
  const { lanes, laneByPlace } = sideLanesOf(simulation, counter, faults.latestSplit(now));
  const series = counter.seconds.read(judge, includesRequest, laneByPlace, faults.faultChangeTimes);
  const named = counter.window(scope);
  const since = playedInterventions(scenario, played).reduce(
    (latest, { kind, at }) => (kind === 'switch' && at <= now ? Math.max(latest, at) : latest),
    0,
  );
  const sinceSwitch: OutcomeWindow =
    since > 0 ? { ...WHOLE_RUN_WINDOW, kind: 'named', since } : WHOLE_RUN_WINDOW;
  const window = named.kind === 'named' ? named : sinceSwitch;
  return {
    series,
    live: {
      now: recentOutcomes(simulation, counter, scope, window.since),
      judged: counter.count(window),
      erased: erasedWritesOf(counter),
      lanes,
      bands: faultBandsOf(counter, scope),
    },
  };
}
