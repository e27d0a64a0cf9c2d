import type { VisitOrigin, State } from '../state/state.ts';
import type { ListableStorage } from '../state/storage.ts';

/**
 * The browser services that the app uses to save a run. Also holds facts about how the page was
 * loaded, which decide what run is restored.
 */
export interface PersistencePorts {
  /** Storage shared by all tabs. */
  readonly storage: ListableStorage;
  /** Per-tab storage that survives a reload. */
  readonly tabStorage: ListableStorage;
  /** Reads the URL fragment (without '#') and replaces it without adding a history entry. */
  readonly address: {
    readonly read: () => string;
    readonly write: (fragment: string, ownRunId: State['ownRunId']) => void;
    /**
     * Returns the `ownRunId` that `write` stored in the current history entry. Returns undefined if
     * the user typed the URL or followed a link to it.
     */
    readonly readOwnRunId?: () => State['ownRunId'] | undefined;
    /**
     * Returns the user's place in the open page: the URL's query and view state such as the scroll
     * position.
     */
    readonly readPlace?: () => VisitOrigin['place'];
    /** Starts a new entry in the browser's history, so that the Back button returns to the current run. */
    readonly pushEntry?: () => void;
  };
  /** True if the page was reloaded. */
  readonly reloaded?: boolean;
  /** True if the app is embedded in another page. An embedded app skips the introduction. */
  readonly embedded: boolean;
}
