/** Replays a run and logs its recent messages for the space-time diagram. Also runs in Node. */
import {
  isSameExceptInterventions,
  advanceSimulation,
  simulatedAlikeUntil,
} from '../../engine/internal.ts';
import type { Micros, Run, Simulation, SimulationOptions } from '../../engine/internal.ts';
import { RunLog } from '../../formats/history/run-log.ts';
import { Keyframes } from '../run/keyframes.ts';
import type { DiagramFilter, Diagram } from './messages.ts';
import { REACH } from './time.ts';
import { buildDiagram } from './build-diagram.ts';

export interface DiagramBuilderPorts {
  readonly createSimulation: (run: Run, watching: SimulationOptions) => Simulation;
  /** Wall-clock time in milliseconds. Used only to budget computing time. */
  readonly wallMs: () => number;
}

/** Maximum number of messages in the log. Heavy background traffic sends this many in a few seconds. */
export const MAX_LOGGED_MESSAGES = 30_000;
/** Simulated time between checks of the wall-clock budget. */
const STRIDE: Micros = 50_000;

export class DiagramBuilder {
  private readonly ports: DiagramBuilderPorts;
  private readonly log = new RunLog();
  private run: Run;
  private simulation: Simulation;
  private keyframes: Keyframes;
  /** True if the message log overflowed, so that its oldest messages were dropped early. */
  private hasLogOverflowed = false;

  constructor(run: Run, ports: DiagramBuilderPorts) {
    this.ports = ports;
    this.run = run;
    this.simulation = this.fresh();
    this.keyframes = new Keyframes(this.simulation);
  }

  /** Switches to `run`, reusing the simulation up to the first differing intervention. */
  switchToRun(run: Run): void {
    if (run === this.run) return;
    const same = simulatedAlikeUntil(this.run.interventions, run.interventions);
    const forked = isSameExceptInterventions(this.run, run);
    this.run = run;
    if (!forked) {
      this.simulation = this.fresh();
      this.keyframes = new Keyframes(this.simulation);
    } else if (same < this.simulation.now) {
      this.keyframes.dropAfter(same);
      this.restartFrom(same);
    }
  }

  /** Simulates towards the diagram's end (`until`) for about `budgetMs` of real time. Returns the time reached. */
  simulateTowards({ until, visibleDuration }: DiagramFilter, budgetMs: number): Micros {
    const { wallMs } = this.ports;
    if (!this.logCovers(until, visibleDuration)) this.restartFrom(Math.max(0, until - REACH));
    let ms = wallMs();
    const end = ms + budgetMs;
    while (this.simulation.now < until && ms < end) {
      const { events } = this.simulation;
      const next = Math.min(this.simulation.now + STRIDE, until);
      advanceSimulation(this.simulation, this.run.interventions, next);
      const afterMs = wallMs();
      this.keyframes.recordCost(this.simulation.events - events, afterMs - ms);
      ms = this.keyframes.saveIfDue(this.simulation, until, afterMs, wallMs);
      this.trimLog();
    }
    return Math.min(until, this.simulation.now);
  }

  /** Builds the diagram. Call only after `simulateTowards` has reached the filter's `until`. */
  build(filter: DiagramFilter): Diagram {
    return buildDiagram(this.log, this.simulation, filter);
  }

  /** True if the log reaches back far enough for a diagram that ends at `until`. */
  private logCovers(until: Micros, span: Micros): boolean {
    const { since } = this.log;
    if (until < since) return false;
    return (
      since <= Math.max(0, until - REACH) || (this.hasLogOverflowed && since <= until - 2 * span)
    );
  }

  private trimLog(): void {
    const { log, simulation } = this;
    // Trim the log to the diagram's look-back limit (`REACH`) only once it is 25% over, so that trimming is rare.
    if (simulation.now - log.since > 1.25 * REACH) log.discardBefore(simulation.now - REACH);
    while (log.size > MAX_LOGGED_MESSAGES) {
      this.hasLogOverflowed = true;
      log.discardBefore(log.since + Math.ceil((simulation.now - log.since) / 4));
    }
  }

  private restartFrom(time: Micros): void {
    this.simulation = this.keyframes.latestAtOrBefore(time).clone();
    this.log.begin(this.simulation);
    this.hasLogOverflowed = false;
  }

  private fresh(): Simulation {
    const { log, run } = this;
    const simulation = this.ports.createSimulation(
      { ...run, interventions: [] },
      { observers: () => [log] },
    );
    log.begin(simulation);
    return simulation;
  }
}
