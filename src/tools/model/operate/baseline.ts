/**
 * Distinguishes a stalled system from a merely slow system, by comparing waits with the latency of
 * the same run without its faults.
 */
import { group } from 'd3-array';
import { isAnswered } from '../../../engine/history/history.ts';
import { nearestRankQuantile } from '../../../engine/measure/latency.ts';
import type { AnyRequest } from '../../../engine/measure/outcomes/judge.ts';
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import { createSimulation } from '../../../engine/run/create.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import type { Run } from '../../../engine/scenario/types.ts';
import { faultFreeRunOf } from '../survival/calm.ts';
import { siteServiceKeyOf } from './demand.ts';

const P99_TIMES = 3;

export class LatencyBaseline {
  private readonly observedRun: Simulation;
  private readonly endTime: Micros | undefined;
  private readonly longestDeadline: Micros;
  private run: Run | null = null;
  private faultFreeRun: Simulation | null = null;
  private p99Cache = { at: -1, byOrigin: new Map<string, Micros>() };

  constructor(observedRun: Simulation, end?: Micros) {
    this.observedRun = observedRun;
    this.endTime = end;
    this.longestDeadline = Math.max(
      0,
      ...observedRun.scenario.clients.map(({ deadline }) => deadline),
    );
  }

  /**
   * Returns how long a request must wait to count as stalled: `least`, or three times the
   * fault-free p99 latency at the request's site if that is longer.
   */
  stallThreshold(request: AnyRequest, least: Micros): Micros {
    // Skip simulating the fault-free run if its p99 could not raise the threshold above `least`.
    // That p99 is at most the longest deadline, because it counts only answers that met their
    // deadline.
    if (P99_TIMES * this.longestDeadline <= least) return least;
    const { now, run } = this.observedRun;
    if (this.p99Cache.at !== now || this.run !== run)
      this.p99Cache = { at: now, byOrigin: this.measureP99() };
    return Math.max(
      least,
      P99_TIMES * (this.p99Cache.byOrigin.get(siteServiceKeyOf(request)) ?? 0),
    );
  }

  private measureP99(): Map<string, Micros> {
    const { now, run } = this.observedRun;
    if (!this.faultFreeRun || this.run !== run) {
      const interventions = run.interventions.filter(({ kind }) => kind === 'invoke');
      this.run = run;
      this.faultFreeRun = createSimulation(
        { ...faultFreeRunOf(run).run, interventions },
        {
          measured: false,
          chronicle: false,
          ...(this.endTime !== undefined && { end: this.endTime }),
        },
      );
    }
    const simulation = this.faultFreeRun;
    const sent = () => simulation.history.filter(({ invokedAt }) => invokedAt <= now);
    if (simulation.now < now) simulation.runUntil(now);
    // Simulate ahead until the pending requests finish. Otherwise a slow system would have no
    // latency to measure yet. For example, a blockchain has not confirmed any payment 5 s after the
    // first was sent.
    for (const { id, deadline } of sent())
      while (simulation.operation(id)!.outcome === null && simulation.now <= deadline)
        simulation.runUntil(simulation.now + SECOND);
    const answers = sent().filter(
      (request) => isAnswered(request) && request.finishedAt <= request.deadline,
    );
    return new Map(
      Array.from(group(answers, siteServiceKeyOf), ([origin, own]) => {
        const latencies = Float64Array.from(
          own,
          (request) => request.finishedAt - request.invokedAt,
        ).sort();
        return [origin, nearestRankQuantile(latencies, 0.99)!];
      }),
    );
  }
}
