/**
 * Answers the page's queries about a run: event counts, the next or previous event, metrics, and
 * comparisons with a branch.
 *
 * A query may need a lot of simulation, so each query is a generator that runs in short time slices
 * between frames. Queries work on clones or only read, so they never change the displayed
 * simulation. A newer query replaces a pending query of the same kind, and an intervention cancels
 * all pending queries.
 */
import '../../entries/systems.ts';
import {
  createSimulation,
  MechanismReader,
  readingCasesOf,
  evaluateReading,
  listRequests,
} from '../../engine/internal.ts';
import type {
  Micros,
  Run,
  Simulation,
  ReadingCaseGroup,
  MechanismQuery,
  MechanismSnapshot,
  Reading,
  RequestList,
  RequestQuery,
} from '../../engine/internal.ts';
import { compareSimulations } from './differences.ts';
import { measureMetrics, outcomeScopeOf } from './run-figures.ts';
import { checkpointOf } from '../shared/messages.ts';
import type { RunQueryResult, RunQuery } from '../shared/messages.ts';
import { withLaterResults } from './later-results.ts';
import { OtherRunCache } from './other-runs.ts';
import { displayedKeyOf } from './picture.ts';
import { ReplayRunner } from './replay-runner.ts';
import { RunHost, SIMULATION_STEP } from './run-host.ts';
import type { RunHostPorts } from './run-host.ts';
import {
  EventTimeIndex,
  EventTimeReader,
  countEventsPerColumn,
  adjacentEventTime,
  eventTimesOf,
} from './steps.ts';

/** The search for the next event simulates at most this far past what has been played. */
const MAX_SEARCH_TIME: Micros = 60_000_000;
/** When looking for the next event to step to, the search simulates ahead in chunks of this length. */
const SEARCH_CHUNK: Micros = 250_000;
/** The wall time for which a query simulates before it yields, in milliseconds. */
const YIELD_EVERY_MS = 4;

type Report = (result: RunQueryResult) => void;
/** A job that yields wherever it can be suspended or abandoned. */
type Work = Generator<undefined, void, undefined>;
interface Job {
  readonly run: Run;
  readonly work: Work;
}
type Wanted = Reading | { casesOf: Reading } | { requestsOf: RequestQuery } | MechanismQuery;
type Of<Kind extends RunQuery['kind']> = Extract<RunQuery, { readonly kind: Kind }>;

/**
 * Returns true if `request` can be answered from the displayed simulation, without a replay. These
 * are the two kinds that the page asks for often: a list of client requests (`requestsOf`), and the
 * grid of writes (a `mechanism` query with `columns`).
 */
const isOfFrame = (request: Wanted): boolean =>
  'requestsOf' in request || ('mechanism' in request && request.columns !== undefined);

/** Returns a string of all replicas' current versions of the displayed key, for comparison. */
function versionsIn(simulation: Simulation): string {
  const key = displayedKeyOf(simulation.scenario);
  return simulation.replicas.map(({ slot }) => simulation.held(slot, key)?.id).join();
}

export class QueryRunner {
  /**
   * Exposes `ReplayRunner` through this lazy-loaded module. The playground preloads the module, so
   * starting a replay needs no further download.
   */
  static readonly Replays = ReplayRunner;
  private readonly host: RunHost;
  private readonly ports: RunHostPorts;
  private readonly report: Report;
  /**
   * The pending jobs, at most one per kind of query. A newer query replaces the previous query of
   * its kind.
   */
  private readonly jobs = new Map<RunQuery['kind'], Job>();
  /**
   * The branch that was last compared with this run. Its simulation is kept, as the next query
   * probably concerns the same branch.
   */
  private comparedBranch: { readonly branch: number; readonly host: RunHost } | null = null;
  /** Cached event times for the timeline's histogram, which is requested repeatedly during playback. */
  private eventTimesCache: {
    readonly run: Run;
    readonly steps: EventTimeIndex;
    until: Micros;
  } | null = null;
  private readonly otherRuns = new OtherRunCache();
  private mechanisms: { readonly run: Run; readonly reader: MechanismReader } | null = null;

  constructor(host: RunHost, ports: RunHostPorts, report: Report) {
    this.host = host;
    this.ports = ports;
    this.report = report;
  }

  begin(query: RunQuery): void {
    if (query.kind === 'no-step') this.jobs.delete('step');
    else this.jobs.set(query.kind, { run: this.host.checkpoint.run, work: this.answer(query) });
  }

  /** Works on the pending queries for about `budgetMs`. Returns false when no query is left. */
  work(budgetMs: number): boolean {
    const { run } = this.host.checkpoint;
    for (const [kind, job] of this.jobs) {
      let more = false;
      try {
        // Drop the job if an intervention has changed the run; the page will ask again.
        more = job.run === run && this.resumeJob(job.work, budgetMs / this.jobs.size);
      } catch (error) {
        // Report the failure instead of throwing, so that an error in a compared branch does not
        // stop the run on screen.
        this.comparedBranch = null;
        this.report({ kind: 'failed', queryKind: kind, detail: String(error) });
      }
      if (!more) this.jobs.delete(kind);
    }
    return this.jobs.size > 0;
  }

  /** Runs a job for about `budgetMs`. Returns false if the job has finished, and true if it has more to do. */
  private resumeJob(work: Work, budgetMs: number): boolean {
    const until = this.ports.wallMs() + budgetMs;
    do {
      if (work.next().done === true) return false;
    } while (this.ports.wallMs() < until);
    return true;
  }

  private *answer(query: Exclude<RunQuery, Of<'no-step'>>): Work {
    if (query.kind === 'marks') this.countEvents(query);
    else if (query.kind === 'readings') yield* this.evaluateReadings(query);
    else if (query.kind === 'differ') yield* this.compareBranch(query);
    else if (query.kind === 'played') yield* this.measurePlayed();
    else if (query.direction < 0) {
      const at = adjacentEventTime(
        eventTimesOf(this.host.lookaheadSimulation)[query.stride],
        query.from,
        -1,
      );
      if (at === null) this.reportNoStep(query, query.stride === 'narrated' ? 0 : null);
      else this.reportStep(query, at, this.host.simulationAt(at));
    } else yield* this.findStep(query);
  }

  private countEvents({ kind, columnEdges }: Of<'marks'>): void {
    const { lookaheadSimulation, checkpoint } = this.host;
    // Discard the timeline's collected events if the run has changed or the simulation has gone back in time.
    if (
      this.eventTimesCache?.run !== checkpoint.run ||
      lookaheadSimulation.now < this.eventTimesCache.until
    ) {
      this.eventTimesCache = { run: checkpoint.run, steps: new EventTimeIndex(), until: 0 };
    }
    this.eventTimesCache.until = lookaheadSimulation.now;
    const steps = this.eventTimesCache.steps.read(lookaheadSimulation);
    const completeUntil = Math.min(lookaheadSimulation.now, checkpoint.playedUntil);
    this.report({
      kind,
      columnEdges,
      completeUntil,
      counts: countEventsPerColumn(steps, columnEdges, completeUntil),
    });
  }

  private *measurePlayed(): Work {
    const { host } = this;
    const { playedUntil } = host.checkpoint;
    while (host.lookaheadSimulation.now < playedUntil) {
      host.simulateAhead(YIELD_EVERY_MS);
      yield;
    }
    const metrics = measureMetrics(host.simulationAt(playedUntil), host.focusedScenario);
    this.report({ kind: 'played', metrics });
  }

  private *evaluateReadings({ kind, time, readings }: Of<'readings'>): Work {
    const { host } = this;
    const at = Math.min(time, host.lookaheadSimulation.now);
    const requests = readings.map((json) => JSON.parse(json) as Wanted);
    const ofValues = requests.filter(
      (request): request is Reading =>
        !('casesOf' in request || 'requestsOf' in request || 'mechanism' in request),
    );
    const replayed = requests.every(isOfFrame) ? undefined : host.simulationAt(at);
    const otherRuns = replayed && (yield* this.otherRuns.catchUp(ofValues, replayed));
    const { displayed, focusedScenario } = host;
    const simulation = replayed ?? displayed;
    const values: Record<string, number | null> = {};
    const cases: Record<string, ReadingCaseGroup[]> = {};
    const lists: Record<string, RequestList> = {};
    const mechanisms: Record<string, MechanismSnapshot> = {};
    for (const [i, json] of readings.entries()) {
      const request = requests[i]!;
      if ('casesOf' in request) cases[json] = readingCasesOf(request.casesOf, simulation);
      else if ('mechanism' in request) {
        // Ignore a request for an unknown key. The previous scenario's component may send one more
        // request before it unmounts.
        if (simulation.scenario.services[request.service]?.initial[request.key] !== undefined)
          mechanisms[json] = this.mechanismReader.read(simulation, request);
      } else if ('requestsOf' in request) {
        const scope = outcomeScopeOf(displayed, focusedScenario);
        lists[json] = withLaterResults(
          displayed,
          listRequests(displayed, request.requestsOf, scope),
        );
      } else values[json] = evaluateReading(request, simulation, otherRuns).value;
    }
    this.report({ kind, time, values, cases, requests: lists, mechanisms });
  }

  private get mechanismReader(): MechanismReader {
    const { run } = this.host.checkpoint;
    if (this.mechanisms?.run !== run)
      this.mechanisms = { run, reader: new MechanismReader(this.host) };
    return this.mechanisms.reader;
  }

  private *findStep(query: Of<'step'>): Work {
    const { stride, from } = query;
    const { host } = this;
    const end = host.checkpoint.playedUntil + MAX_SEARCH_TIME;
    const reader = new EventTimeReader();
    const known = adjacentEventTime(reader.read(host.lookaheadSimulation)[stride], from, 1);
    if (known !== null) {
      this.reportStep(query, known, host.simulationAt(known));
      return;
    }
    const ahead = host.lookaheadSimulation.clone();
    while (ahead.now < end) {
      const before = ahead.clone();
      yield* this.simulateTo(ahead, Math.min(end, ahead.now + SEARCH_CHUNK));
      const at = adjacentEventTime(reader.read(ahead)[stride], from, 1);
      if (at !== null) {
        yield* this.simulateTo(before, at);
        this.reportStep(query, at, before);
        return;
      }
    }
    this.reportNoStep(
      query,
      stride === 'narrated' ? yield* this.convergenceTime(from, ahead) : null,
    );
  }

  /**
   * Returns the time at which the replicas first held the versions that they hold in `ahead`, the
   * look-ahead simulation. Finds it by replaying the run, starting at `from`.
   */
  private *convergenceTime(
    from: Micros,
    ahead: Simulation,
  ): Generator<undefined, Micros, undefined> {
    const replay = this.host.simulationAt(from);
    const last = versionsIn(ahead);
    while (replay.now < ahead.now && versionsIn(replay) !== last) {
      yield* this.simulateTo(replay, Math.min(ahead.now, replay.now + SIMULATION_STEP));
    }
    return replay.now;
  }

  private *simulateTo(simulation: Simulation, time: Micros): Work {
    while (simulation.now < time) {
      this.host.advance(simulation, Math.min(time, simulation.now + SIMULATION_STEP));
      yield;
    }
  }

  /**
   * Answers a `step` query with the log lines of the event at time `at`. The simulation (`simulation`) must already have
   * reached that time.
   */
  private reportStep(query: Of<'step'>, at: Micros, simulation: Simulation): void {
    const { kind, requestId, stride, direction } = query;
    const lines = simulation.chronicle.filter(({ last }) => last === at);
    this.report({ kind, requestId, stride, direction, at, lines, fallbackTime: null });
  }

  /** Reports that there is no next or previous event to step to. */
  private reportNoStep(
    { kind, requestId, stride, direction }: Of<'step'>,
    fallbackTime: Micros | null,
  ): void {
    this.report({ kind, requestId, stride, direction, at: null, lines: [], fallbackTime });
  }

  private *compareBranch({ kind, branch, run, time }: Of<'differ'>): Work {
    if (this.comparedBranch?.branch !== branch) {
      const checkpoint = checkpointOf(run, time);
      // Always use the full engine, because the compared branch may need features that the Raft-only engine lacks.
      this.comparedBranch = {
        branch,
        host: new RunHost(checkpoint, { ...this.ports, createSimulation }),
      };
    }
    const { host } = this.comparedBranch;
    while (host.simulateTowards(time, YIELD_EVERY_MS) < time) yield;
    const { lookaheadSimulation } = this.host;
    const current =
      time <= lookaheadSimulation.now ? this.host.simulationAt(time) : lookaheadSimulation.clone();
    yield* this.simulateTo(current, time);
    this.report({ kind, branch, time, ...compareSimulations(current, host.simulationAt(time)) });
  }
}
