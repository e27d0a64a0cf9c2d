/**
 * The types that the build, the page and the service worker share to cache the app for offline use.
 */

/**
 * When a file is cached.
 * - `playground`: always. These files cover the introduction, the maps, all modes and run links.
 * - `rest`: only if the whole app is requested.
 * - `seen`: only after the page has fetched the file.
 */
type OfflinePart = 'playground' | 'rest' | 'seen';

export interface OfflineFile {
  readonly url: string;
  /**
   * The first hex digits of the file's SHA-256 hash, or null if the file's name already contains
   * its hash.
   */
  readonly digest: string | null;
  /** The file's compressed size, since most web hosts send it compressed. */
  readonly bytes: number;
  /**
   * The full content of a tiny page, such as a redirect from an old URL. It is included here
   * because the HTTP request to fetch it would be larger than the page.
   */
  readonly html?: string;
  readonly part: OfflinePart;
  /** The language that needs this file, or null if every language needs it. */
  readonly language: string | null;
}

/** The page's request to the service worker, which says what to cache. */
export interface OfflineCacheRequest {
  /** The language whose files to cache, or null for all languages. */
  readonly language: string | null;
  /** True to cache the whole app, and false to cache only the playground. */
  readonly isWhole: boolean;
}

export interface OfflineProgress {
  readonly state: 'saving' | 'saved' | 'failed';
  /**
   * How many bytes are cached, out of the `wholeBytes` that the whole app needs in the requested
   * language.
   */
  readonly savedBytes: number;
  readonly wholeBytes: number;
}
