/** Runs as links and files. */
import type { Micros, Run } from '../../engine/index.ts';
import type { LessonPlace, Lock } from '../../share/link.ts';
import type { Panel } from './panels.ts';

export type { LessonPlace, Lock } from '../../share/link.ts';

/** A file as a browser hands it over: its size in bytes is known before any of it is read. */
export interface TextFile {
  readonly size: number;
  readonly arrayBuffer: () => Promise<ArrayBuffer>;
}

/** Where it starts: a little before this moment, where the run begins, or here. */
export type Start = 'earlier' | 'beginning' | 'here';

/** What is left out is as it is here; nothing plays by itself, and no language is chosen. */
export interface Choice {
  readonly title?: string;
  readonly start?: Start;
  readonly playing?: boolean;
  readonly lock?: Lock;
  readonly language?: boolean;
  /** Whether the futures that were left come along. */
  readonly branches?: boolean;
}

export interface Offer {
  /** The bare fragment; '' when the run is too large for a link. */
  readonly fragment: string;
  /** Futures that should come along and did not fit. */
  readonly leftOut: number;
}

/** Whose run it is, and what its reader may do. */
export interface DocumentState {
  /** What whoever shared this run calls it, and lets its reader do. */
  readonly title: string | null;
  readonly lock: Lock;
  /** The run as a link brought it, until it is played from its start, closed or left. */
  readonly sent?: Run | null;
  /** The lesson that is open, and the step. */
  readonly lesson: LessonPlace | null;
  /** While a lesson leads: time goes no further, and hands change nothing. */
  readonly stopAt: Micros | null;
  /** The page stands inside somebody else's. */
  readonly embedded: boolean;
}

/** What comes from elsewhere, and leaves. */
export interface DocumentActions {
  /**
   * Opens a link's fragment or a scenario file's text; on bad input sets `notice`, keeps the run. A
   * link that comes with a story plays at once, and the story is told, beside `panel` if one is given.
   */
  readonly openLink: (fragment: string, story?: string, panel?: Panel) => void;
  /** A lesson's run in the place of the one on screen; undo does not lead back. */
  readonly showRun: (run: Run, playhead: Micros) => void;
  /** The same, but Undo leads back. */
  readonly openRun: (run: Run, playhead: Micros) => void;
  readonly openFile: (text: string) => void;
  /** The same of a file not yet read; one that is too large is not read at all. */
  readonly openTextFile: (file: TextFile) => Promise<void>;
  /** This run and moment as a link. */
  readonly link: (choice: Choice) => Offer;
  /** Plays the run that a link brought from its start, or only closes what is said of it. */
  readonly playSent: (play: boolean) => void;
  /** The run that was lent for watching, as one's own: it may be changed. */
  readonly unlock: () => void;
}
