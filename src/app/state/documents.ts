import type { Micros, Run } from '../../engine/internal.ts';
import type { Lock } from '../../formats/link/link.ts';
import type { PanelId } from './panels.ts';
import type { WorkItem } from './work.ts';

export type { LessonPlace } from '../../formats/link/link.ts';

/** The subset of the browser's `File` that the app uses. `size` is in bytes. */
export interface TextFile {
  readonly size: number;
  readonly arrayBuffer: () => Promise<ArrayBuffer>;
}

/** Where a share link starts playback: shortly before the playhead, at the run's start, or at the playhead. */
export type Start = 'earlier' | 'beginning' | 'here';

/** Options for a share link. By default it reflects the current state, does not autoplay and forces no language. */
export interface ShareLinkOptions {
  readonly title?: string;
  readonly start?: Start;
  readonly startsPlaying?: boolean;
  readonly lock?: Lock;
  readonly language?: boolean;
  readonly includesBranches?: boolean;
}

export interface ShareLinkResult {
  /** The fragment without '#'; '' if the run is too large for a link. */
  readonly fragment: string;
  /** Number of the run's branches omitted to keep the share link within its size limit. */
  readonly omittedBranchCount: number;
}

export interface DocumentState {
  /** Identifies the user's own run through all its changes. Null while a visit is on screen. */
  readonly ownRunId: number | null;
  /** True if the user's own run has replaced another, which can be brought back. */
  readonly hasReplacedRun: boolean;
  /** The title that the sender of a share link gave the run. */
  readonly title: string | null;
  readonly lock: Lock;
  /** The run opened from a shared link, while its banner is showing. */
  readonly sharedRun?: Run | null;
  readonly embedded: boolean;
  /** True while an embed or figure is scrolled out of its page's view. It then gets no animation frames. */
  readonly isOutOfView?: boolean;
  /** Set while the editor of a user's protocol stands beside the map. */
  readonly codeEditor: { readonly challenge: string | null } | null;
}

export interface DocumentActions {
  /**
   * Opens the run encoded in a URL fragment, or shows an error if it is invalid. If `story` is given, it is shown as a
   * notice, playback starts and `panel` opens.
   */
  readonly openLink: (fragment: string, story?: string, panel?: PanelId) => void;
  /** Opens an entry of the browser's history. `ownRunId` is undefined for a link that the user has followed. */
  readonly openEntry: (fragment: string, ownRunId: number | null | undefined) => void;
  /** Puts the user's own run aside, and shows a new run on `map` for a lesson or a tool to replace. */
  readonly beginVisit: (map?: string) => void;
  /** Stops the player, and makes the run on screen the user's own. */
  readonly adoptRun: () => void;
  /** Swaps the user's own run for the one that it replaced. */
  readonly bringBackRun: () => void;
  /** Opens a run of My work. */
  readonly openRunItem: (item: WorkItem) => void;
  /** Replaces the current run with a lesson's run. Cannot be undone. */
  readonly showRun: (run: Run, playhead: Micros) => void;
  /** Visits a run, as an undoable change. */
  readonly openRun: (run: Run, playhead: Micros) => void;
  readonly openFile: (text: string) => void;
  /** Reads and opens a file. An oversized file is rejected without being read. */
  readonly openTextFile: (file: TextFile) => Promise<void>;
  readonly link: (choice: ShareLinkOptions) => ShareLinkResult;
  /** Dismisses the shared-link banner, and plays the run from its start if `play` is true. */
  readonly dismissSharedBanner: (play: boolean) => void;
  readonly unlock: () => void;
}
