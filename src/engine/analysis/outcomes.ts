/** The outcomes of a run's requests. Every screen and report takes its counts from here. */
import { isInSubset } from '../measure/subset.ts';
import type { OperationRecord } from '../history/history.ts';
import type { KeySubset } from '../measure/subset.ts';
import { BalanceTally } from '../measure/outcomes/balances.ts';
import type { AmountRange } from '../measure/outcomes/balances.ts';
import { RequestJudge } from '../measure/outcomes/judge.ts';
import type { AnyRequest, JudgeSource } from '../measure/outcomes/judge.ts';
import { SecondsTally } from '../measure/outcomes/seconds.ts';
import { WindowTally } from '../measure/outcomes/tally.ts';
import { WHOLE_RUN } from '../measure/outcomes/types.ts';
import type {
  MedianLatencies,
  OutcomeSecond,
  OutcomeWindow,
  Outcomes,
} from '../measure/outcomes/types.ts';
import type { LostWrite } from '../measure/measures.ts';
import type { World } from '../measure/world.ts';
import { FaultTimeline } from './fault-timeline.ts';
import type { Stretch } from './fault-timeline.ts';
import { sameUntil } from '../scenario/same.ts';
import type { Side } from '../scenario/sides.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { NamedWindow, Run, ScenarioFocus } from '../scenario/types.ts';
import type { Micros } from '../model.ts';
import type { Availability } from '../measure/measures.ts';

export interface OutcomeScope {
  /** Counts only these keys. Pass the same object each time, or counting starts again. */
  readonly keySubset?: KeySubset | undefined;
  /** Replaces the latest fault's window, once it has begun. */
  readonly namedWindow?: NamedWindow | undefined;
  /** Starts a fault's window again whenever the sides change. */
  readonly followsSides?: boolean;
}

export interface RunOutcomes<S = Side> {
  /** Of the named window, else of the latest fault, else of the run so far. */
  readonly outcomes: Outcomes<S>;
  readonly wholeRun: Outcomes<S>;
  /** The counts of all of the latest fault, if `outcomes` follows the sides and so covers only a part of it. */
  readonly wholeFault?: Omit<Outcomes, 'sides'>;
  readonly medians: Readonly<Record<'outcomes' | 'wholeRun', MedianLatencies>>;
  readonly series: readonly OutcomeSecond[];
  readonly faultyStretches: readonly Stretch[];
  /** The time of the latest fault or repair, or 0. */
  readonly faultsChangedAt: Micros;
  /** The availability of reads alone: in `outcomes`, on each of its sides by `id`, and in `wholeRun`. */
  readonly reads: {
    readonly outcomes: Availability;
    readonly sides: Readonly<Record<number, Availability>>;
    readonly wholeRun: Availability;
  };
}

function readsOf({ reads }: WindowTally): Availability {
  const { answered, closed } = reads.sum();
  return { answered, closed };
}

/** Follows a run forwards, through any of its clones. */
export class OutcomeCounter {
  readonly judge: RequestJudge;
  readonly includesRequest: (request: AnyRequest) => boolean;
  readonly balances = new BalanceTally();
  faults: FaultTimeline;
  private readonly keySubset: KeySubset | undefined;
  private readonly wholeRun: WindowTally;
  private seconds = { name: '', tally: new SecondsTally() };
  /** The latest tally of each kind of scope, so that readers with different scopes do not undo each other's counting. */
  private readonly windowTallies = new Map<boolean, { name: string; tally: WindowTally }>();
  private run: Run;
  private eventsCounted: number;

  constructor({ scenario, played: run, now, events, requests }: Simulation, keySubset?: KeySubset) {
    this.run = run;
    this.eventsCounted = events;
    this.keySubset = keySubset;
    this.includesRequest = (request) => !keySubset || isInSubset(keySubset, request);
    this.faults = new FaultTimeline(scenario, requests.measurer.world, run);
    this.judge = new RequestJudge({ ...requests, now, wasDown: this.faults.wasDown });
    this.wholeRun = new WindowTally(this.judge, this.includesRequest);
  }

  /** Moves on to `simulation`. Returns false if that is not a continuation of what has been counted. */
  advance(
    { scenario, played: run, now, events }: Simulation,
    requests: Simulation['requests'],
    part?: KeySubset,
  ): boolean {
    const before: JudgeSource = this.judge.source;
    const same = run === this.run ? Infinity : sameUntil(this.run.interventions, run.interventions);
    if (part !== this.keySubset || Math.min(now, same) < before.now || events < this.eventsCounted)
      return false;
    // A write stops being lost if its branch of the log wins after all, or an update that had read it is stored.
    const isGone = (loss: LostWrite, index: number): boolean => {
      const retained = requests.lostWrites[index];
      return loss.version !== retained?.version || loss.at !== retained.at;
    };
    if (before.lostWrites.some(isGone)) return false;
    if (same < Infinity) this.faults = new FaultTimeline(scenario, requests.measurer.world, run);
    this.run = run;
    this.eventsCounted = events;
    this.judge.advance({ ...requests, now, wasDown: this.faults.wasDown });
    return true;
  }

  window({ namedWindow: named, followsSides }: OutcomeScope): OutcomeWindow {
    const { now } = this.judge.source;
    if (!named || now < named.since)
      return (
        this.faults[followsSides ? 'latestSidesWindow' : 'latestFaultWindow'](now) ?? WHOLE_RUN
      );
    const { since, until = Infinity } = named;
    return { kind: 'named', since, until: until <= now ? until : null, faults: [] };
  }

  read(scope: OutcomeScope = {}): RunOutcomes {
    const named = scope.namedWindow;
    const { judge, includesRequest } = this;
    const window = this.window(scope);
    const sideOf = this.faults.latestPartition(window, judge.source.now)?.sideOf;
    const wholeRun = { ...this.wholeRun.read(WHOLE_RUN), sides: [] };
    const own = named ? [named.since, named.until ?? Infinity] : [];
    if (this.seconds.name !== own.join())
      this.seconds = { name: own.join(), tally: new SecondsTally() };
    const edges = [...this.faults.faultChangeTimes, ...own].sort((a, b) => a - b);
    const series = this.seconds.tally.read(judge, includesRequest, sideOf, edges);
    const isRun = window.kind === 'run';
    const outcomes = isRun ? wholeRun : this.count(scope, wholeRun.anomalies);
    const tally = isRun
      ? this.wholeRun
      : this.windowTallies.get(scope.followsSides ?? false)!.tally;
    const ofRun = {
      wholeRun,
      medians: { outcomes: tally.medians(), wholeRun: this.wholeRun.medians() },
      series,
      faultyStretches: this.faults.faultyStretches(judge.source.now),
      faultsChangedAt: this.faults.faultChangeTimes.findLast((at) => at <= judge.source.now) ?? 0,
      reads: {
        outcomes: readsOf(tally),
        sides: tally.reads.bySide(sideOf),
        wholeRun: readsOf(this.wholeRun),
      },
    };
    if (isRun) return { outcomes, ...ofRun };
    const whole = { ...scope, followsSides: false };
    const { since, until } = this.window(whole);
    if (since === window.since && until === window.until) return { outcomes, ...ofRun };
    return { outcomes, ...ofRun, wholeFault: this.count(whole, wholeRun.anomalies) };
  }

  private count(scope: OutcomeScope, anomaliesOfRun: number): Outcomes<Side> {
    const { judge, includesRequest, windowTallies } = this;
    const { namedWindow, followsSides = false } = scope;
    const window = this.window(scope);
    const { sides = [], sideOf } = this.faults.latestPartition(window, judge.source.now) ?? {};
    const name = [window.kind, window.since, namedWindow?.until].join();
    if (windowTallies.get(followsSides)?.name !== name) {
      const tally = new WindowTally(judge, includesRequest, window.since);
      windowTallies.set(followsSides, { name, tally });
    }
    const { tally } = windowTallies.get(followsSides)!;
    const counted = tally.read(window, anomaliesOfRun, sideOf);
    const bySide = tally.routes.bySide(sideOf);
    const asked = sides
      .filter(({ id }) => id in bySide)
      .map((side) => ({ ...side, ...bySide[side.id]! }));
    return { ...counted, sides: asked };
  }
}

/** A simulation and its clones share their `World`, and so one counter: restoring a later keyframe recounts nothing. */
const counters = new WeakMap<World, OutcomeCounter>();

export function counterAt(simulation: Simulation, part?: KeySubset): OutcomeCounter {
  const { requests } = simulation;
  const { world } = requests.measurer;
  if (!counters.get(world)?.advance(simulation, requests, part))
    counters.set(world, new OutcomeCounter(simulation, part));
  return counters.get(world)!;
}

export const countOutcomes = (simulation: Simulation, scope: OutcomeScope = {}): RunOutcomes =>
  counterAt(simulation, scope.keySubset).read(scope);

export const outcomeOf = (simulation: Simulation, request: OperationRecord, part?: KeySubset) =>
  counterAt(simulation, part).judge.outcome(request);

/** The balance that the run's confirmed payments and deposits leave. Null if anything else has changed the account. */
export function expectedBalance(
  simulation: Simulation,
  { service, key }: ScenarioFocus,
  part?: KeySubset,
): AmountRange | null {
  const { balances, judge } = counterAt(simulation, part);
  // A flow's calls change accounts too, and are not among the clients' requests.
  const change = simulation.flows ? null : balances.changeOf(judge.source, service, key);
  const start = simulation.initialContent(service, key).data ?? 0;
  return change && { least: start + change.least, most: start + change.most };
}

export interface ReportedOutcomes {
  readonly wholeRun: Outcomes<Side>;
  readonly latestFault: Outcomes<Side> | null;
  /** Of the window that the scenario names, once it has begun. */
  readonly namedWindow: Outcomes<Side> | null;
}

/** The outcomes of all services, in each window that a report lists. */
export function reportedOutcomes(simulation: Simulation): ReportedOutcomes {
  const { outcomes, wholeRun } = countOutcomes(simulation);
  const namedWindow = simulation.scenario.shown?.window;
  const own = namedWindow && countOutcomes(simulation, { namedWindow }).outcomes;
  return {
    wholeRun,
    latestFault: outcomes.window.kind === 'fault' ? outcomes : null,
    namedWindow: own?.window.kind === 'named' ? own : null,
  };
}
