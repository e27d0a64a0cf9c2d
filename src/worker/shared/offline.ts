/** What the build, the page and the service worker tell each other about the offline copy. */

/** `playground`: the opening, both maps, all modes and run links. `seen`: kept only once the page has fetched it. */
type OfflinePart = 'playground' | 'rest' | 'seen';

export interface OfflineFile {
  readonly url: string;
  /** The start of its SHA-256. Null for a file whose name has its hash. */
  readonly digest: string | null;
  /** Compressed, as most hosts send it. */
  readonly bytes: number;
  /** The whole of a tiny page, such as one that leads an old address on. Its request would cost more than it does. */
  readonly html?: string;
  readonly part: OfflinePart;
  /** Null if every language needs it. */
  readonly language: string | null;
}

export interface OfflineWish {
  /** Null for all. */
  readonly language: string | null;
  /** False for the playground alone. */
  readonly isWhole: boolean;
}

export interface OfflineProgress {
  readonly state: 'saving' | 'saved' | 'failed';
  /** Of the whole app, in the wish's language. */
  readonly savedBytes: number;
  readonly wholeBytes: number;
}
