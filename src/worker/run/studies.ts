/**
 * What the time machine asks of a run beyond the moment on screen: where something happened, what it
 * was, and how another run stands at the same moment. Fetched with the first such question. Long ways
 * are gone in slices; nothing here touches the run on screen.
 */
import { casesOf, evaluate } from '../../engine/internal.ts';
import type { CaseGroup, Reading } from '../../engine/internal.ts';
import type { Micros, Run, Simulation } from '../../engine/index.ts';
import { differences } from './differences.ts';
import { createSimulation } from './judged.ts';
import type { Found, Study, Tape } from './messages.ts';
import { OtherRunCache } from './other-runs.ts';
import { shownKey } from './picture.ts';
import { RunHost, STRIDE } from './run-host.ts';
import type { HostPorts } from './run-host.ts';
import { StepKeeper, StepReader, countsOf, nextStep, stepsOf } from './steps.ts';

/** A step forward is looked for so far beyond what has been shown. */
const SEARCHED: Micros = 60_000_000;
/** Between two looks at what was found there. */
const LOOK_EVERY: Micros = 250_000;
/** The other run of a comparison halts after so much simulating. */
const HALT_MS = 4;

type Tell = (found: Found) => void;
/** Stops wherever it may be left for a while, or for good. */
type Work = Generator<undefined, void, undefined>;
/** What is found out, about the run as it was when that was asked. */
interface Job {
  readonly run: Run;
  readonly work: Work;
}
type Of<Kind extends Study['kind']> = Extract<Study, { readonly kind: Kind }>;

/** What the signs of all copies say, to be compared. */
function numbersIn(simulation: Simulation): string {
  const key = shownKey(simulation.scenario);
  return simulation.replicas.map(({ slot }) => simulation.held(slot, key)?.id).join();
}

/** One for each hosted run. */
export class Scholar {
  private readonly host: RunHost;
  private readonly ports: HostPorts;
  private readonly tell: Tell;
  /** By kind: a newer question takes the place of the one before. */
  private readonly jobs = new Map<Study['kind'], Job>();
  /** The branch compared last: the next question is likely to be about another moment of it. */
  private other: { readonly branch: number; readonly host: RunHost } | null = null;
  /** What is marked on the line of time is asked for as long as the run plays. */
  private marked: { readonly run: Run; readonly steps: StepKeeper; until: Micros } | null = null;
  private readonly otherRuns = new OtherRunCache();

  constructor(host: RunHost, ports: HostPorts, tell: Tell) {
    this.host = host;
    this.ports = ports;
    this.tell = tell;
  }

  begin(study: Study): void {
    if (study.kind === 'no-step') this.jobs.delete('step');
    else this.jobs.set(study.kind, { run: this.host.tape.run, work: this.answer(study) });
  }

  /** False when nothing is left to find out. */
  work(budgetMs: number): boolean {
    const { run } = this.host.tape;
    for (const [kind, job] of this.jobs) {
      let more = false;
      try {
        // A hand has acted since: whoever asked will ask anew.
        more = job.run === run && this.goOn(job.work, budgetMs / this.jobs.size);
      } catch (error) {
        // Whatever the other run throws: the one on screen goes on.
        this.other = null;
        this.tell({ kind: 'failed', of: kind, detail: String(error) });
      }
      if (!more) this.jobs.delete(kind);
    }
    return this.jobs.size > 0;
  }

  /** For about so long; false = done. */
  private goOn(work: Work, budgetMs: number): boolean {
    const until = this.ports.wallMs() + budgetMs;
    do {
      if (work.next().done === true) return false;
    } while (this.ports.wallMs() < until);
    return true;
  }

  private *answer(study: Exclude<Study, Of<'no-step'>>): Work {
    if (study.kind === 'marks') this.mark(study);
    else if (study.kind === 'readings') yield* this.read(study);
    else if (study.kind === 'differ') yield* this.differ(study);
    else if (study.direction < 0) {
      const at = nextStep(stepsOf(this.host.ahead)[study.by], study.from, -1);
      if (at === null) this.end(study, study.by === 'told' ? 0 : null);
      else this.arrive(study, at, this.host.at(at));
    } else yield* this.stepOn(study);
  }

  private mark({ kind, edges }: Of<'marks'>): void {
    const { ahead, tape } = this.host;
    // A run that is simulated anew comes the same way again.
    if (this.marked?.run !== tape.run || ahead.now < this.marked.until) {
      this.marked = { run: tape.run, steps: new StepKeeper(), until: 0 };
    }
    this.marked.until = ahead.now;
    const steps = this.marked.steps.read(ahead);
    const known = Math.min(ahead.now, tape.frontier);
    this.tell({ kind, edges, known, counts: countsOf(steps, edges, known) });
  }

  private *read({ kind, time, readings }: Of<'readings'>): Work {
    const { host } = this;
    const at = Math.min(time, host.ahead.now);
    const requests = readings.map((json) => JSON.parse(json) as Reading | { casesOf: Reading });
    const ofValues = requests.filter((one): one is Reading => !('casesOf' in one));
    const under = yield* this.otherRuns.catchUp(ofValues, host.at(at));
    const simulation = host.at(at);
    const values: Record<string, number | null> = {};
    const cases: Record<string, CaseGroup[]> = {};
    for (const [i, json] of readings.entries()) {
      const request = requests[i]!;
      if ('casesOf' in request) cases[json] = casesOf(request.casesOf, simulation);
      else values[json] = evaluate(request, simulation, under).value;
    }
    this.tell({ kind, values, cases });
  }

  private *stepOn(study: Of<'step'>): Work {
    const { by, from } = study;
    const { host } = this;
    const end = host.tape.frontier + SEARCHED;
    const reader = new StepReader();
    const known = nextStep(reader.read(host.ahead)[by], from, 1);
    if (known !== null) {
      this.arrive(study, known, host.at(known));
      return;
    }
    const scout = host.ahead.clone();
    while (scout.now < end) {
      const before = scout.clone();
      yield* this.bring(scout, Math.min(end, scout.now + LOOK_EVERY));
      const at = nextStep(reader.read(scout)[by], from, 1);
      if (at !== null) {
        yield* this.bring(before, at);
        this.arrive(study, at, before);
        return;
      }
    }
    this.end(study, by === 'told' ? yield* this.rest(from, scout) : null);
  }

  /** From when on no copy's number changes any more: at the latest where the scout stands. */
  private *rest(from: Micros, scout: Simulation): Generator<undefined, Micros, undefined> {
    const rests = this.host.at(from);
    const last = numbersIn(scout);
    while (rests.now < scout.now && numbersIn(rests) !== last) {
      yield* this.bring(rests, Math.min(scout.now, rests.now + STRIDE));
    }
    return rests.now;
  }

  /** Brings a copy of the run on screen to `time`. */
  private *bring(simulation: Simulation, time: Micros): Work {
    while (simulation.now < time) {
      this.host.advance(simulation, Math.min(time, simulation.now + STRIDE));
      yield;
    }
  }

  /** With what happened at that very moment, which the run has come to. */
  private arrive(study: Of<'step'>, at: Micros, there: Simulation): void {
    const { kind, question, by, direction } = study;
    const lines = there.chronicle.filter(({ last }) => last === at);
    this.tell({ kind, question, by, direction, at, lines, end: null });
  }

  /** There is no further step; a story that is told has an end of its own. */
  private end({ kind, question, by, direction }: Of<'step'>, end: Micros | null): void {
    this.tell({ kind, question, by, direction, at: null, lines: [], end });
  }

  private *differ({ kind, branch, run, time }: Of<'differ'>): Work {
    if (this.other?.branch !== branch) {
      const tape: Tape = { run, playhead: time, frontier: time, branches: [], undone: [] };
      // It may need more of the engine than the run on screen does.
      this.other = { branch, host: new RunHost(tape, { ...this.ports, createSimulation }) };
    }
    const { host } = this.other;
    while (host.approach(time, HALT_MS) < time) yield;
    const { ahead } = this.host;
    const here = time <= ahead.now ? this.host.at(time) : ahead.clone();
    yield* this.bring(here, time);
    this.tell({ kind, branch, time, ...differences(here, host.at(time)) });
  }
}
