/**
 * The limits of size, words and controls, for the tests and for `npm run bench`. A change that breaks one should take
 * something else away, rather than raise it. Limits of time are in bench/rows.ts.
 */

/** What a visitor downloads, gzipped. A KB is 1,000 bytes. */
export const DOWNLOAD = {
  /** The script that the opening needs up to its first prompt, with the worker's. A slow phone must fetch and parse it all before it plays. */
  firstScriptKB: 270,
  /** The same with styles, fonts and the map, so that weight cannot just move out of the script. */
  firstLoadKB: 480,
  /** A page of the essay with its fonts and without script: reading must not cost what playing does. */
  essayPageKB: 120,
  /** A first visit with its offline copy, which is saved unasked and often over mobile data. */
  visitMB: 2.5,
  /** The same with the data saver on: about half, for a visitor who has asked for less. */
  saveDataVisitMB: 1.3,
  /** A visit's requests. Each costs a round trip, and a class makes them all at once. */
  visitRequests: 200,
  /** The share of a visit that is fetched again after one sentence has changed. */
  deployPercent: 10,
} as const;

export const FILE_BYTES = {
  /** The npm package holds the page, the manual and the command line. More means that something else got in. */
  tarball: 7_100_000,
  /** Messengers leave a large picture out of a link's preview. */
  previewPicture: 300_000,
  /** The prerendered map, gzipped. It is part of the HTML, so it delays the first paint. */
  wideMap: 14_000,
  phoneMap: 12_000,
} as const;

export const LINK_CHARACTERS = {
  /** A run on a built-in map with another layout: short enough to paste into a chat. */
  layout: 200,
  /** A teacher's own lesson must fit in a QR code. */
  lesson: 1500,
} as const;

/** What the playground shows at once during and after a partition. A newcomer must take it in while the run plays. */
export const PLAYGROUND = [
  { width: 1280, height: 720, words: 116, controls: 32 },
  { width: 390, height: 740, words: 74, controls: 24 },
] as const;

export const CONTROLS = {
  /** The entries of a menu, which should be scanned at a glance and without scrolling. */
  menu: 8,
  /** The buttons and links of a figure, which stands in somebody's text and makes one point. */
  figure: 5,
} as const;

export const WORDS = {
  /** One text of a lesson, which is read while the map moves. */
  lessonText: 25,
  /** The summary of what a layout survives, which is read in a minute. */
  survivalSummary: 210,
} as const;

export const CHARACTERS = {
  /** The caption has a fixed room, and on a phone the headline has one line of it. */
  headline: 40,
  /** The line below it, in the usual story of a cut and a repair. */
  captionLine: 140,
  /** The same under random faults, where it may have to name several. */
  captionLineAtWorst: 200,
  /** An error message. What it quotes from a file must be cut to fit. */
  problem: 600,
} as const;

/** The steps of a classic scene, which shows one picture and is no lesson. */
export const SCENE_STEPS = 6;
