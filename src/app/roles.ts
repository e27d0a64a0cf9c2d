/**
 * Interfaces through which lower-level files call the controllers without importing them.
 *
 * The controllers call the code in `src/app/lazy-code.ts`, and that code calls the controllers
 * back. To avoid an import cycle, the lazy-loaded code depends only on the interfaces in this file.
 * Code that cannot cause such a cycle imports the controller's class directly.
 *
 * The methods are documented in the classes that implement them.
 */
import type { Micros, Mode, Run } from '../engine/internal.ts';
import type { LinkContent } from '../formats/link/link.ts';
import type { LoadOptions } from './run/session-ports.ts';
import type { RunChange } from './state/changes.ts';
import type { SettingChange, State, RunWithSavedSettings } from './state/state.ts';

/** The methods of `RunOpener` that start runs. */
export interface RunStarter {
  readonly hasRun: boolean;
  readonly showOwn: () => void;
  readonly openScenario: (scenario: string, carried?: Partial<Run>) => void;
  readonly playOpening: (seed: number) => void;
  readonly clearStage: () => void;
  readonly branchesFor: (id: number | null) => State['branches'] | undefined;
}

/** The members of `OwnRunTracker`, which tracks whether the run on screen is the user's own. */
export interface RunOwnership {
  lastShown: State | null;
  readonly isVisitChanged: boolean;
  readonly newId: () => number;
  readonly switchTo: (id: number | null, load: () => void) => void;
  readonly adopt: () => void;
}

/**
 * The methods of `ReplayController` that replace the run on screen, and queue changes while the
 * worker is busy.
 */
export interface RunReplacer {
  readonly enqueue: (change: () => void) => void;
  readonly changeSettings: (
    changes: readonly SettingChange[],
    mode?: Mode,
    rewind?: boolean,
  ) => void;
  readonly replaceRun: (
    kind: RunChange['kind'],
    next: RunWithSavedSettings,
    playhead: Micros,
    options?: Partial<LoadOptions>,
  ) => void;
}

/**
 * The methods of `LinkNoticePresenter` that show the banner and the notices of a link that is being opened.
 */
export interface LinkNotices {
  readonly setPending: (link: LinkContent, run: Run) => void;
  readonly markRestored: () => void;
  readonly markShared: () => void;
}
