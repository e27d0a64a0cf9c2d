import type { Micros, Run } from '../../engine/internal.ts';
import type { LinkLock } from '../../formats/link/link.ts';
import type { PanelId } from './panels.ts';
import type { WorkItem } from './work.ts';

export type { LessonPosition } from '../../formats/link/link.ts';

/** The subset of the browser's `File` that the app uses. `size` is in bytes. */
export interface TextFile {
  readonly size: number;
  readonly arrayBuffer: () => Promise<ArrayBuffer>;
}

/** Where a share link starts playback: shortly before the playhead, at the run's start, or at the playhead. */
export type LinkStartPoint = 'earlier' | 'beginning' | 'here';

/** Options for a share link. By default it reflects the current state, does not autoplay and forces no language. */
export interface ShareLinkOptions {
  readonly title?: string;
  readonly start?: LinkStartPoint;
  readonly startsPlaying?: boolean;
  readonly lock?: LinkLock;
  readonly language?: boolean;
  readonly includesBranches?: boolean;
}

export interface ShareLinkResult {
  /** The URL fragment without '#', or '' if the run is too large for a link. */
  readonly fragment: string;
  /**
   * The number of the run's branches that were omitted to keep the share link within its size
   * limit.
   */
  readonly omittedBranchCount: number;
}

/** State about where the run on screen came from, and whether it is the user's own. */
export interface RunSourceState {
  /**
   * The id of the user's own run, which stays the same through all changes to that run. The id is
   * null during a visit: a temporary run, such as a lesson or a received link.
   */
  readonly ownRunId: number | null;
  /** True if the user's own run has replaced an earlier run, which `bringBackRun` can reopen. */
  readonly hasReplacedRun: boolean;
  /** The title that the sender of a share link gave the run. */
  readonly title: string | null;
  readonly lock: LinkLock;
  /** The run opened from a shared link, while its banner is showing. */
  readonly sharedRun?: Run | null;
  readonly embedded: boolean;
  /**
   * True while an embedded app or figure is scrolled out of the viewport. The app then requests no
   * animation frames.
   */
  readonly isOutOfView?: boolean;
  /** The state of the protocol code editor while it is shown beside the map, and otherwise null. */
  readonly codeEditor: { readonly challenge: string | null } | null;
}

export interface OpenAndShareActions {
  /**
   * Opens the run encoded in a URL fragment, or shows an error if it is invalid. If `story` is given, it is shown as a
   * notice, playback starts and `panel` opens.
   */
  readonly openLink: (fragment: string, story?: string, panel?: PanelId) => void;
  /**
   * Opens the run of a browser history entry. `ownRunId` is undefined for a link that the user has
   * followed.
   */
  readonly openEntry: (fragment: string, ownRunId: number | null | undefined) => void;
  /**
   * Saves the user's own run, and starts a temporary run (a visit) on `map`. A lesson or a tool can
   * then replace the temporary run without affecting the user's own run.
   */
  readonly beginVisit: (map?: string) => void;
  /** Stops the player, and makes the run on screen the user's own. */
  readonly adoptRun: () => void;
  /** Reopens the earlier run that the user's own run replaced. */
  readonly bringBackRun: () => void;
  /** Opens a run that is saved in My work. */
  readonly openRunItem: (item: WorkItem) => void;
  /** Replaces the current run with a lesson's run. Cannot be undone. */
  readonly showRun: (run: Run, playhead: Micros) => void;
  /** Opens a run as a visit, without replacing the user's own run. This can be undone. */
  readonly openRun: (run: Run, playhead: Micros) => void;
  readonly openFile: (text: string) => void;
  /** Reads and opens a file. An oversized file is rejected without being read. */
  readonly openTextFile: (file: TextFile) => Promise<void>;
  readonly link: (choice: ShareLinkOptions) => ShareLinkResult;
  /**
   * Dismisses the banner of a share link. If `play` is true, also plays the run from just before
   * its first intervention.
   */
  readonly dismissSharedBanner: (play: boolean) => void;
  readonly unlock: () => void;
}
