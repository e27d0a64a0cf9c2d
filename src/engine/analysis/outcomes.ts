/**
 * Counts the outcomes of a run's requests (correct, stale, refused and so on). Every screen and
 * report takes its counts from here.
 *
 * Counts are made for a window, which is a time span such as the whole run or the latest fault.
 * Counting is incremental: each run has one cached `OutcomeCounter`, which keeps a tally for each
 * recently used window and adds only the new requests. The counter is replaced whenever the
 * simulation is no longer a continuation of what was counted, for example after the user has gone
 * back in time.
 */
import { isInSubset } from '../measure/subset.ts';
import type { OperationRecord } from '../history/history.ts';
import type { KeySubset } from '../measure/subset.ts';
import { RequestJudge } from '../measure/outcomes/judge.ts';
import type { AnyRequest, RequestJudgeInput } from '../measure/outcomes/judge.ts';
import { LastRequests } from '../measure/outcomes/last-requests.ts';
import type { LastRequest } from '../measure/outcomes/last-requests.ts';
import { SecondsTally } from '../measure/outcomes/seconds.ts';
import { WindowTally } from '../measure/outcomes/tally.ts';
import { WHOLE_RUN_WINDOW } from '../measure/outcomes/types.ts';
import type { MedianLatencies, OutcomeWindow, Outcomes } from '../measure/outcomes/types.ts';
import type { LostWrite } from '../measure/measures.ts';
import type { IndexedScenario } from '../measure/world.ts';
import { FaultTimeline } from './fault-timeline.ts';
import type { TimeSpan } from './fault-timeline.ts';
import { lastTimeInterventionsMatch } from '../scenario/same.ts';
import type { HostSide } from '../scenario/sides.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { StatisticsWindow, Run } from '../scenario/types.ts';
import type { Micros } from '../model.ts';
import type { Availability } from '../measure/measures.ts';

/** Selects the requests to count, and the window to count them in. */
export interface OutcomeScope {
  /**
   * The keys whose requests are counted; by default, all keys. Pass the same object on every call,
   * because a different object makes the counting start over.
   */
  readonly keySubset?: KeySubset | undefined;
  /**
   * A time span chosen by a lesson or system. Once this span has begun, it is counted instead of
   * the latest fault's window.
   */
  readonly namedWindow?: StatisticsWindow | undefined;
  /** If true, a new fault window starts whenever the sides of the partition change. */
  readonly followsSides?: boolean;
}

export interface RunOutcomes<S = HostSide> {
  /**
   * The outcomes in `OutcomeScope.namedWindow`. If there is no such window, they cover the latest
   * fault. If there has been no fault either, they cover the run so far.
   */
  readonly outcomes: Outcomes<S>;
  readonly wholeRun: Outcomes<S>;
  /**
   * The outcomes during the whole of the latest fault. With `OutcomeScope.followsSides`, `outcomes`
   * starts over whenever the sides of a partition change, so it may cover only a part of the fault.
   * This field is set only in that case.
   */
  readonly wholeFault?: Omit<Outcomes, 'sides'>;
  readonly medians: Readonly<Record<'outcomes' | 'wholeRun', MedianLatencies>>;
  /** The time spans in which at least one fault was active. */
  readonly faultyStretches: readonly TimeSpan[];
  /** The time of the latest fault or repair, or 0 if there has been none. */
  readonly faultsChangedAt: Micros;
  /**
   * The availability of reads alone. It is given for the time window of `outcomes`, for each side
   * of the partition in that window (by side id), and for the whole run.
   */
  readonly reads: {
    readonly outcomes: Availability;
    readonly sides: Readonly<Record<number, Availability>>;
    readonly wholeRun: Availability;
  };
}

function readAvailabilityOf({ reads }: WindowTally): Availability {
  const { answered, closed } = reads.sum();
  return { answered, closed };
}

const MAX_CACHED_TALLIES = 12;

/**
 * Counts the outcomes of a run incrementally as simulated time advances. Counting can continue on a
 * clone of the simulation, but cannot go back in time.
 */
export class OutcomeCounter {
  readonly judge: RequestJudge;
  readonly includesRequest: (request: AnyRequest) => boolean;
  readonly lastRequests = new LastRequests();
  faults: FaultTimeline;
  readonly keySubset: KeySubset | undefined;
  readonly wholeRun: WindowTally;
  readonly seconds = new SecondsTally();
  /** A cache of the tallies of recently read windows, with the most recently used last. */
  private tallies: { window: OutcomeWindow; tally: WindowTally; readAt: Micros }[] = [];
  private run: Run;
  private eventsCounted: number;

  constructor({ scenario, played: run, now, events, requests }: Simulation, keySubset?: KeySubset) {
    this.run = run;
    this.eventsCounted = events;
    this.keySubset = keySubset;
    this.includesRequest = (request) => !keySubset || isInSubset(keySubset, request);
    this.faults = new FaultTimeline(scenario, requests.measurer.world, run);
    this.judge = new RequestJudge({ ...requests, now, ...this.faultFacts });
    this.wholeRun = new WindowTally(this.judge, this.includesRequest);
  }

  private get faultFacts() {
    const { wasDown, partitionAt, nextFaultAt } = this.faults;
    return { wasDown, partitionAt, nextFaultAt };
  }

  /**
   * Updates the counter to the state of the given simulation. Returns false, and changes nothing,
   * if that simulation is not a continuation of what has been counted.
   */
  advance(
    { scenario, played: run, now, events }: Simulation,
    requests: Simulation['requests'],
    keySubset?: KeySubset,
  ): boolean {
    const before: RequestJudgeInput = this.judge.source;
    const same =
      run === this.run
        ? Infinity
        : lastTimeInterventionsMatch(this.run.interventions, run.interventions);
    if (
      keySubset !== this.keySubset ||
      Math.min(now, same) < before.now ||
      events < this.eventsCounted
    )
      return false;
    // Check that every write that was counted as lost is still in the list of lost writes. If one
    // has left the list, the counts so far are wrong and cannot be reused. A write can turn out to
    // have survived, for example if the log branch that holds it wins after all. It also survives
    // if an update that had read it is stored later.
    const isGone = (loss: LostWrite, index: number): boolean => {
      const retained = requests.lostWrites[index];
      return loss.version !== retained?.version || loss.at !== retained.at;
    };
    if (before.lostWrites.some(isGone)) return false;
    if (same < Infinity) this.faults = new FaultTimeline(scenario, requests.measurer.world, run);
    this.run = run;
    this.eventsCounted = events;
    this.judge.advance({ ...requests, now, ...this.faultFacts });
    return true;
  }

  faultWindow({ followsSides }: OutcomeScope, now: Micros): OutcomeWindow | null {
    return this.faults[followsSides ? 'latestSidesWindow' : 'latestFaultWindow'](now);
  }

  /**
   * Returns the window to count: the named window once it has begun, otherwise the latest fault,
   * otherwise the whole run.
   */
  window(scope: OutcomeScope): OutcomeWindow {
    const { now } = this.judge.source;
    const named = scope.namedWindow;
    if (!named || now < named.since) return this.faultWindow(scope, now) ?? WHOLE_RUN_WINDOW;
    const { since, until = Infinity } = named;
    return { kind: 'named', since, until: until <= now ? until : null, faults: [] };
  }

  read(scope: OutcomeScope = {}): RunOutcomes {
    const { now } = this.judge.source;
    const window = this.window(scope);
    const wholeRun = this.count(WHOLE_RUN_WINDOW);
    const outcomes = window.kind === 'run' ? wholeRun : this.count(window);
    const tally = this.tallyOf(window);
    const whole = this.window({ ...scope, followsSides: false });
    const isPart = whole.since !== window.since || whole.until !== window.until;
    return {
      outcomes,
      wholeRun,
      ...(isPart && { wholeFault: this.count(whole) }),
      medians: { outcomes: tally.medians(), wholeRun: this.wholeRun.medians() },
      faultyStretches: this.faults.faultyStretches(now),
      faultsChangedAt: this.faults.faultChangeTimes.findLast((at) => at <= now) ?? 0,
      reads: {
        outcomes: readAvailabilityOf(tally),
        sides: tally.reads.bySide(this.faults.latestPartition(window, now)?.sideOf),
        wholeRun: readAvailabilityOf(this.wholeRun),
      },
    };
  }

  count(window: OutcomeWindow): Outcomes<HostSide> {
    const { sides = [], sideOf } = this.faults.latestPartition(window, this.judge.source.now) ?? {};
    const tally = this.tallyOf(window);
    const counted = tally.read(window, this.wholeRun.anomaliesIn(WHOLE_RUN_WINDOW), sideOf);
    const bySide = tally.places.bySide(sideOf);
    const asked = sides
      .filter(({ id }) => id in bySide)
      .map((side) => ({ ...side, ...bySide[side.id]! }));
    return { ...counted, sides: asked };
  }

  /**
   * Returns the cached tally for a window, or creates one. A cached tally is reused if its window
   * has the same start and end. It is also reused if its window had no end and has now ended,
   * provided that the tally was last read before that end.
   */
  private tallyOf(window: OutcomeWindow): WindowTally {
    if (window.kind === 'run') return this.wholeRun;
    const alike = this.tallies.filter(
      (entry) => entry.window.kind === window.kind && entry.window.since === window.since,
    );
    const known =
      alike.find((entry) => entry.window.until === window.until) ??
      alike.find((entry) => entry.window.until === null && entry.readAt < window.until!);
    const tally = known?.tally ?? new WindowTally(this.judge, this.includesRequest, window.since);
    const others = this.tallies.filter((entry) => entry !== known).slice(-MAX_CACHED_TALLIES);
    this.tallies = [...others, { window, tally, readAt: this.judge.source.now }];
    return tally;
  }
}

/**
 * The cached counter of each run. A simulation and its clones share one `IndexedScenario` object, so they
 * also share one counter. Jumping forward to a saved clone therefore does not count the earlier
 * requests again.
 */
const counters = new WeakMap<IndexedScenario, OutcomeCounter>();

/**
 * Returns the run's cached counter, updated to the simulation's current state. Creates a new
 * counter if the cached counter cannot continue.
 */
export function outcomeCounterFor(simulation: Simulation, keySubset?: KeySubset): OutcomeCounter {
  const { requests } = simulation;
  const { world } = requests.measurer;
  if (!counters.get(world)?.advance(simulation, requests, keySubset))
    counters.set(world, new OutcomeCounter(simulation, keySubset));
  return counters.get(world)!;
}

/**
 * Returns the run's cached counter if it has counted up to exactly the simulation's time, and null
 * otherwise. Unlike `outcomeCounterFor`, this never moves the counter to another time, which could
 * force its main user to count the whole run again.
 */
export function upToDateCounterOf(simulation: Simulation): OutcomeCounter | null {
  const { requests, now } = simulation;
  const counter = counters.get(requests.measurer.world);
  if (counter?.judge.source.now !== now) return null;
  return counter.advance(simulation, requests, counter.keySubset) ? counter : null;
}

/**
 * Counts a run's request outcomes, both for the window that `scope` selects and for the whole run.
 */
export const countOutcomes = (simulation: Simulation, scope: OutcomeScope = {}): RunOutcomes =>
  outcomeCounterFor(simulation, scope.keySubset).read(scope);

/** Returns a request with its outcome and, if that is an anomaly, the evidence. */
export const judgedRequestOf = (
  simulation: Simulation,
  request: OperationRecord,
  keySubset?: KeySubset,
) => outcomeCounterFor(simulation, keySubset).judge.describe(request);

/**
 * Returns the request that each client completed last, with its outcome. The result is indexed by
 * client.
 */
export function lastRequestsOf(
  simulation: Simulation,
  keySubset?: KeySubset,
): (LastRequest | null)[] {
  const { lastRequests, judge, includesRequest } = outcomeCounterFor(simulation, keySubset);
  return lastRequests.read(judge, includesRequest);
}

export interface OutcomesForReport {
  readonly wholeRun: Outcomes<HostSide>;
  readonly latestFault: Outcomes<HostSide> | null;
  /**
   * The outcomes in the window that the scenario names. It is null if there is no such window, or
   * it has not begun.
   */
  readonly namedWindow: Outcomes<HostSide> | null;
}

/** Returns the outcomes of all services together, for each of the windows that a report lists. */
export function outcomesForReport(simulation: Simulation): OutcomesForReport {
  const { outcomes, wholeRun } = countOutcomes(simulation);
  const namedWindow = simulation.scenario.shown?.window;
  const own = namedWindow && countOutcomes(simulation, { namedWindow }).outcomes;
  return {
    wholeRun,
    latestFault: outcomes.window.kind === 'fault' ? outcomes : null,
    namedWindow: own?.window.kind === 'named' ? own : null,
  };
}
