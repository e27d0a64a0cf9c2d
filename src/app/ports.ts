import type { OpenChannel } from '../worker/client/channel.ts';
import type { NavigatorWithPower } from './compare/power-budget.ts';
import type { LazyModule } from './lazy-module.ts';
import type { Playground } from './state/destinations.ts';
import type { ListableStorage } from './state/storage.ts';
import type { Origin } from './state/page.ts';
import type { State } from './state/state.ts';
import type { LazyCode } from './lazy-code.ts';
import type { Script } from './player/script.ts';

export interface AppPorts {
  /** Without it, a first visit starts in the playground. */
  readonly openingScript?: ((seed: number) => Script) | undefined;
  readonly openChannel: OpenChannel;
  /** Storage shared by all tabs. */
  readonly storage: ListableStorage;
  /** Per-tab storage that survives a reload. */
  readonly tabStorage: ListableStorage;
  /** Calls `tick` on every animation frame with the elapsed ms. Returns a function that stops it. */
  readonly everyFrame: (tick: (elapsedMs: number) => void) => () => void;
  /** Reads the URL fragment (without '#') and replaces it without adding a history entry. */
  readonly address: {
    readonly read: () => string;
    readonly write: (fragment: string, ownRunId: State['ownRunId']) => void;
    /** What was written beside the fragment. Undefined if the user has typed or followed this address. */
    readonly readOwnRunId?: () => State['ownRunId'] | undefined;
    readonly readPlace?: () => Origin['place'];
    /** Starts a new entry in the browser's history, so that the Back button returns to the current run. */
    readonly pushEntry?: () => void;
  };
  readonly reducedMotion: boolean;
  readonly languages?: readonly string[];
  /** True if the page was reloaded. */
  readonly reloaded?: boolean;
  /** True if the app is embedded in another page. It then skips the opening. */
  readonly embedded: boolean;
  /** The panel that the URL asks to open. The opening is then skipped. */
  readonly panel?: State['panel'];
  /** The map on which the URL asks to start a new run. Ignored if the URL also holds a run. */
  readonly playground?: Playground | null;
  /** The device's cores and battery state. If absent, the app does not prefetch the run in other consistency modes. */
  readonly device?: NavigatorWithPower;
  readonly lazyCode: LazyModule<LazyCode>;
}
