import type { Micros, Scenario, ProtocolProblem } from '../../engine/internal.ts';
import type { Frame } from '../shared/frame.ts';
import type {
  InterventionResult,
  RunFailure,
  RunQueryResult,
  Lookahead,
} from '../shared/messages.ts';
import type { Metrics } from '../../engine/summary/metrics.ts';
import type { EventLog, ServiceInspection, RunSummary } from '../../engine/summary/types.ts';

export interface EngineListener {
  readonly onLoaded: (scenario: Scenario) => void;
  /**
   * Called with each frame. `settled` is true if the summary and the open panels' data are also up
   * to date at that frame.
   */
  readonly onFrame: (frame: Frame, lookahead: Lookahead, settled: boolean) => void;
  readonly onSummary: (summary: RunSummary) => void;
  /** Called when the worker has loaded a larger engine. Request a frame to get the new summary. */
  readonly onSummaryOutdated: () => void;
  readonly onEventLog: (feed: EventLog) => void;
  readonly onInspection: (inside: ServiceInspection) => void;
  readonly onIntervened: (result: InterventionResult) => void;
  /** Reports progress while seeking: the simulation has reached `time`, but not yet the target. */
  readonly onSeekProgress: (time: Micros, metrics?: Metrics) => void;
  readonly onQueryResult: (found: RunQueryResult) => void;
  readonly onWorkerReplaced: () => void;
  /** Called if the current run cannot be simulated further, or code that it needs failed to load. */
  readonly onRunFailed: (detail: string, why: RunFailure, problem?: ProtocolProblem) => void;
  /** Called if workers are unavailable or keep crashing. */
  readonly onFatalError: (kind: 'noWorker' | 'crashed', detail: string) => void;
}

const ignore = (): void => undefined;

export const NOOP_ENGINE_LISTENER: EngineListener = {
  onLoaded: ignore,
  onFrame: ignore,
  onSummary: ignore,
  onSummaryOutdated: ignore,
  onEventLog: ignore,
  onInspection: ignore,
  onIntervened: ignore,
  onSeekProgress: ignore,
  onQueryResult: ignore,
  onWorkerReplaced: ignore,
  onRunFailed: ignore,
  onFatalError: ignore,
};
