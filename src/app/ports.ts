import type { OpenWorkerChannel } from '../worker/client/channel.ts';
import type { NavigatorWithPower } from './compare/power-budget.ts';
import type { DownloadGates } from './gate.ts';
import type { LazyModule } from './lazy-module.ts';
import type { PersistencePorts } from './persistence/ports.ts';
import type { PlaygroundMap, State } from './state/state.ts';
import type { LazyCode } from './lazy-code.ts';
import type { Script } from './player/script.ts';

/**
 * The services and facts that the app needs from its environment. `browser.ts` supplies the real
 * ones, and tests supply fakes.
 */
export interface AppPorts extends PersistencePorts {
  /**
   * Builds the script of the opening, the introduction for new users. If this is omitted, a first
   * visit starts in the playground.
   */
  readonly openingScript?: ((seed: number) => Script) | undefined;
  /**
   * Called at startup if the URL names neither a run nor a page, after the app has opened the
   * user's own run.
   */
  readonly onPlainAddress?: () => void;
  readonly openChannel: OpenWorkerChannel;
  /** Calls `tick` on every animation frame with the elapsed ms. Returns a function that stops it. */
  readonly everyFrame: (tick: (elapsedMs: number) => void) => () => void;
  readonly reducedMotion: boolean;
  readonly languages?: readonly string[];
  /** The panel that the URL asks to open. If a panel is given, the opening is skipped. */
  readonly panel?: State['panel'];
  /** The map on which the URL asks to start a new run. Ignored if the URL also holds a run. */
  readonly playground?: PlaygroundMap | null;
  /** The device's cores and battery state. If absent, the app does not prefetch the run in other consistency modes. */
  readonly device?: NavigatorWithPower;
  /**
   * Gates that postpone downloads until the first screen has loaded. If they are omitted, no
   * download is postponed.
   */
  readonly gates?: DownloadGates | undefined;
  readonly lazyCode: LazyModule<LazyCode>;
}
