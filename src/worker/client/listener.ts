import type { Micros, Scenario } from '../../engine/index.ts';
import type { Frame } from '../shared/frame.ts';
import type {
  InterventionResult,
  RunFailure,
  RunQueryResult,
  Outlook,
} from '../shared/messages.ts';
import type { Metrics } from '../shared/metrics.ts';
import type { Feed, ServiceInspection, RunSummary } from '../shared/slice-types.ts';

export interface EngineListener {
  readonly onLoaded: (scenario: Scenario) => void;
  readonly onFrame: (frame: Frame, outlook: Outlook, settled: boolean) => void;
  readonly onSlice: (slice: RunSummary) => void;
  readonly onFeed: (feed: Feed) => void;
  readonly onInside: (inside: ServiceInspection) => void;
  readonly onIntervened: (result: InterventionResult) => void;
  /** Reports progress while seeking: the simulation has reached `time`, but not yet the target. */
  readonly onReached: (time: Micros, metrics?: Metrics) => void;
  readonly onFound: (found: RunQueryResult) => void;
  readonly onReplaced: () => void;
  /** Called if the current run cannot be simulated further, or code that it needs failed to load. */
  readonly onRunFailed: (detail: string, why: RunFailure) => void;
  /** Called if workers are unavailable or keep crashing. */
  readonly onTrouble: (kind: 'noWorker' | 'crashed', detail: string) => void;
}

const ignore = (): void => undefined;

export const IGNORE_ALL: EngineListener = {
  onLoaded: ignore,
  onFrame: ignore,
  onSlice: ignore,
  onFeed: ignore,
  onInside: ignore,
  onIntervened: ignore,
  onReached: ignore,
  onFound: ignore,
  onReplaced: ignore,
  onRunFailed: ignore,
  onTrouble: ignore,
};
