/** Answers the timeline's queries (event counts, next or previous event, branch comparison) in time slices. */
import { MechanismReader, casesOf, evaluate, listRequests } from '../../engine/internal.ts';
import type {
  CaseGroup,
  MechanismQuery,
  MechanismSnapshot,
  Reading,
  RequestList,
  RequestQuery,
} from '../../engine/internal.ts';
import type { Micros, Run, Simulation } from '../../engine/index.ts';
import { differences } from './differences.ts';
import { scopeOf } from './figures.ts';
import { createSimulation } from './full-engine.ts';
import { checkpointOf } from '../shared/messages.ts';
import type { RunQueryResult, RunQuery } from '../shared/messages.ts';
import { OtherRunCache } from './other-runs.ts';
import { shownKey } from './picture.ts';
import { RunHost, STRIDE } from './run-host.ts';
import type { HostPorts } from './run-host.ts';
import { StepKeeper, StepReader, stepCounts, nextStep, stepsOf } from './steps.ts';

/** The search for the next event simulates at most this far past what has been played. */
const SEARCHED: Micros = 60_000_000;
/** When looking for the next event to step to, the search simulates ahead in chunks of this length. */
const LOOK_EVERY: Micros = 250_000;
/** While simulating another timeline branch to compare with, the worker yields this often (real ms). */
const HALT_MS = 4;

type Report = (found: RunQueryResult) => void;
/** A job that yields wherever it can be suspended or abandoned. */
type Work = Generator<undefined, void, undefined>;
interface Job {
  readonly run: Run;
  readonly work: Work;
}
type Wanted = Reading | { casesOf: Reading } | { requestsOf: RequestQuery } | MechanismQuery;
type Of<Kind extends RunQuery['kind']> = Extract<RunQuery, { readonly kind: Kind }>;

/** Returns a string of all replicas' current versions of the displayed key, for comparison. */
function versionsIn(simulation: Simulation): string {
  const key = shownKey(simulation.scenario);
  return simulation.replicas.map(({ slot }) => simulation.held(slot, key)?.id).join();
}

export class QueryRunner {
  private readonly host: RunHost;
  private readonly ports: HostPorts;
  private readonly report: Report;
  /** At most one job per kind: a newer query replaces the previous one. */
  private readonly jobs = new Map<RunQuery['kind'], Job>();
  /** The branch last compared with this run. Its simulation is kept, as the next query probably concerns it too. */
  private other: { readonly branch: number; readonly host: RunHost } | null = null;
  /** Cached event times for the timeline's histogram, which is requested repeatedly during playback. */
  private marked: { readonly run: Run; readonly steps: StepKeeper; until: Micros } | null = null;
  private readonly otherRuns = new OtherRunCache();
  private mechanisms: { readonly run: Run; readonly reader: MechanismReader } | null = null;

  constructor(host: RunHost, ports: HostPorts, report: Report) {
    this.host = host;
    this.ports = ports;
    this.report = report;
  }

  begin(query: RunQuery): void {
    if (query.kind === 'no-step') this.jobs.delete('step');
    else this.jobs.set(query.kind, { run: this.host.checkpoint.run, work: this.answer(query) });
  }

  /** Works on the pending queries for about `budgetMs`. Returns false when none is left. */
  work(budgetMs: number): boolean {
    const { run } = this.host.checkpoint;
    for (const [kind, job] of this.jobs) {
      let more = false;
      try {
        // Drop the job if an intervention has changed the run; the page will ask again.
        more = job.run === run && this.goOn(job.work, budgetMs / this.jobs.size);
      } catch (error) {
        // An error in the run being compared must not stop the run on screen.
        this.other = null;
        this.report({ kind: 'failed', of: kind, detail: String(error) });
      }
      if (!more) this.jobs.delete(kind);
    }
    return this.jobs.size > 0;
  }

  /** Runs a job for about `budgetMs`. Returns false if the job has finished, and true if it has more to do. */
  private goOn(work: Work, budgetMs: number): boolean {
    const until = this.ports.wallMs() + budgetMs;
    do {
      if (work.next().done === true) return false;
    } while (this.ports.wallMs() < until);
    return true;
  }

  private *answer(query: Exclude<RunQuery, Of<'no-step'>>): Work {
    if (query.kind === 'marks') this.mark(query);
    else if (query.kind === 'readings') yield* this.read(query);
    else if (query.kind === 'differ') yield* this.differ(query);
    else if (query.direction < 0) {
      const at = nextStep(stepsOf(this.host.ahead)[query.by], query.from, -1);
      if (at === null) this.end(query, query.by === 'narrated' ? 0 : null);
      else this.arrive(query, at, this.host.at(at));
    } else yield* this.stepOn(query);
  }

  private mark({ kind, edges }: Of<'marks'>): void {
    const { ahead, checkpoint } = this.host;
    // Discard the timeline's collected events if the run has changed or the simulation has gone back in time.
    if (this.marked?.run !== checkpoint.run || ahead.now < this.marked.until) {
      this.marked = { run: checkpoint.run, steps: new StepKeeper(), until: 0 };
    }
    this.marked.until = ahead.now;
    const steps = this.marked.steps.read(ahead);
    const known = Math.min(ahead.now, checkpoint.frontier);
    this.report({ kind, edges, known, counts: stepCounts(steps, edges, known) });
  }

  private *read({ kind, time, readings }: Of<'readings'>): Work {
    const { host } = this;
    const at = Math.min(time, host.ahead.now);
    const requests = readings.map((json) => JSON.parse(json) as Wanted);
    const ofValues = requests.filter(
      (one): one is Reading => !('casesOf' in one || 'requestsOf' in one || 'mechanism' in one),
    );
    // Lists are of the frame on screen. Scrolling asks for many, which must not cost a replay each.
    const needsReplay = requests.some((one) => !('requestsOf' in one));
    const under = needsReplay ? yield* this.otherRuns.catchUp(ofValues, host.at(at)) : undefined;
    const { displayed, focusedScenario } = host;
    const simulation = needsReplay ? host.at(at) : displayed;
    const values: Record<string, number | null> = {};
    const cases: Record<string, CaseGroup[]> = {};
    const lists: Record<string, RequestList> = {};
    const mechanisms: Record<string, MechanismSnapshot> = {};
    for (const [i, json] of readings.entries()) {
      const request = requests[i]!;
      if ('casesOf' in request) cases[json] = casesOf(request.casesOf, simulation);
      else if ('mechanism' in request)
        mechanisms[json] = this.mechanismReader.read(simulation, request);
      else if ('requestsOf' in request) {
        lists[json] = listRequests(
          displayed,
          request.requestsOf,
          scopeOf(displayed, focusedScenario),
        );
      } else values[json] = evaluate(request, simulation, under).value;
    }
    this.report({ kind, values, cases, requests: lists, mechanisms });
  }

  private get mechanismReader(): MechanismReader {
    const { run } = this.host.checkpoint;
    if (this.mechanisms?.run !== run)
      this.mechanisms = { run, reader: new MechanismReader(this.host) };
    return this.mechanisms.reader;
  }

  private *stepOn(query: Of<'step'>): Work {
    const { by, from } = query;
    const { host } = this;
    const end = host.checkpoint.frontier + SEARCHED;
    const reader = new StepReader();
    const known = nextStep(reader.read(host.ahead)[by], from, 1);
    if (known !== null) {
      this.arrive(query, known, host.at(known));
      return;
    }
    const scout = host.ahead.clone();
    while (scout.now < end) {
      const before = scout.clone();
      yield* this.bring(scout, Math.min(end, scout.now + LOOK_EVERY));
      const at = nextStep(reader.read(scout)[by], from, 1);
      if (at !== null) {
        yield* this.bring(before, at);
        this.arrive(query, at, before);
        return;
      }
    }
    this.end(query, by === 'narrated' ? yield* this.rest(from, scout) : null);
  }

  /**
   * Returns the time at which the replicas reached the versions that they hold in `scout`, the look-ahead simulation.
   * Finds it by replaying the run from time `from`.
   */
  private *rest(from: Micros, scout: Simulation): Generator<undefined, Micros, undefined> {
    const rests = this.host.at(from);
    const last = versionsIn(scout);
    while (rests.now < scout.now && versionsIn(rests) !== last) {
      yield* this.bring(rests, Math.min(scout.now, rests.now + STRIDE));
    }
    return rests.now;
  }

  private *bring(simulation: Simulation, time: Micros): Work {
    while (simulation.now < time) {
      this.host.advance(simulation, Math.min(time, simulation.now + STRIDE));
      yield;
    }
  }

  /**
   * Answers a `step` query with the log lines of the event at time `at`. The simulation (`there`) must already have
   * reached that time.
   */
  private arrive(query: Of<'step'>, at: Micros, there: Simulation): void {
    const { kind, question, by, direction } = query;
    const lines = there.chronicle.filter(({ last }) => last === at);
    this.report({ kind, question, by, direction, at, lines, end: null });
  }

  /** Reports that there is no next or previous event to step to. `end` is a time to jump to instead, or null. */
  private end({ kind, question, by, direction }: Of<'step'>, end: Micros | null): void {
    this.report({ kind, question, by, direction, at: null, lines: [], end });
  }

  private *differ({ kind, branch, run, time }: Of<'differ'>): Work {
    if (this.other?.branch !== branch) {
      const checkpoint = checkpointOf(run, time);
      // Always use the full engine, because the compared branch may need features that the Raft-only engine lacks.
      this.other = { branch, host: new RunHost(checkpoint, { ...this.ports, createSimulation }) };
    }
    const { host } = this.other;
    while (host.approach(time, HALT_MS) < time) yield;
    const { ahead } = this.host;
    const here = time <= ahead.now ? this.host.at(time) : ahead.clone();
    yield* this.bring(here, time);
    this.report({ kind, branch, time, ...differences(here, host.at(time)) });
  }
}
