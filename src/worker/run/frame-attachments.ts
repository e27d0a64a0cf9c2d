import type { Scenario, Simulation } from '../../engine/internal.ts';
import type { FrameReply } from '../shared/messages.ts';
import type { RunEngine } from './engine.ts';
import { inspectReplicas } from './inspection.ts';
import { PanelSampler } from './panel-sampler.ts';
import { SummaryThrottle } from './summary-throttle.ts';

/**
 * Produces the data that is sent along with some frames: the run summary, the event log and the
 * inspector's snapshot. Each is too costly to send with every frame, so each is throttled.
 */
export class FrameAttachments {
  summary: SummaryThrottle;
  readonly eventLog = new PanelSampler((simulation) => simulation.chronicle);
  readonly inspector = new PanelSampler(inspectReplicas);

  constructor(summarize: RunEngine['summarize']) {
    this.summary = new SummaryThrottle(summarize);
  }

  /** Returns the data that is due at the simulation's current time. Data that is not due is null. */
  take(
    simulation: Simulation,
    scenario: Scenario,
    wallMs: () => number,
    slowdown: number,
  ): Pick<FrameReply, 'summary' | 'eventLog' | 'inspection' | 'isUpToDate'> {
    const { summary, eventLog, inspector } = this;
    const { now } = simulation;
    return {
      summary: summary.next(simulation, wallMs(), scenario, slowdown),
      eventLog: eventLog.sample(simulation, wallMs),
      inspection: inspector.sample(simulation, wallMs),
      isUpToDate: summary.isUpToDate(now) && eventLog.isUpToDate(now) && inspector.isUpToDate(now),
    };
  }
}
