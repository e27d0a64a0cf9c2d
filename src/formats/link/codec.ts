/**
 * Encodes and decodes share links. A link stores a run and its playhead (the current playback time)
 * in a URL fragment of the form `1.` + base64url(deflate(JSON tuple)).
 *
 * `AT` gives each field's position in the tuple. The value 0 means a field's default, and trailing
 * zeros are omitted. New fields may only be appended, because every link from a released version
 * must stay decodable.
 *
 * Links are untrusted input, so decoding never throws, and it limits both the length of the link
 * and its decompressed size.
 *
 * Import `link.ts` instead of this file, unless the run's scenario is already loaded.
 */
import { isSameRunPart } from '../../engine/internal.ts';
import type { Micros, Run, Scenario, Language } from '../../engine/internal.ts';
import { fragmentIn } from './address.ts';
import { compress, decompress, fromBase64Url, toBase64Url } from './bytes.ts';
import { DICTIONARY_1 } from './dictionary.ts';
import { packLessonPosition, unpackLessonPosition } from './lesson.ts';
import type { LessonPosition } from './lesson.ts';
import {
  MAX_LINK_BRANCHES,
  packBranches,
  packComparedRuns,
  unpackBranches,
  unpackComparedRuns,
} from './others.ts';
import type { LinkBranch } from './others.ts';
import { linkFailure } from './problem.ts';
import type { LinkResult } from './problem.ts';
import { focusableKeys, packRun, packSettings, unpackRun, unpackSavedSettings } from './runs.ts';
import type { RunDecodeContext } from './runs.ts';
import { LINK_LANGUAGES } from './tables.ts';
import { unpackWholeNumber, unpackOptionalText } from './values.ts';

export type { LessonPosition } from './lesson.ts';
export type { LinkBranch } from './others.ts';
export type { LinkProblem } from './problem.ts';
export { LINK_LANGUAGES };

/** Restrictions on a share link's recipient: `none`, or `play` (may only play and compare runs). */
const LOCKS = ['none', 'play'] as const;
export type LinkLock = (typeof LOCKS)[number];

/** Everything that a share link stores. */
export interface LinkContent {
  readonly run: Run;
  readonly playhead: Micros;
  /**
   * The furthest time to which the run had been played. It is present only if it is later than
   * `playhead`.
   */
  readonly playedUntil?: Micros;
  /**
   * The first 32 bits of the hash of the run's events up to the playhead, or null if the link's
   * creator did not have the hash.
   */
  readonly prefixHash: number | null;
  /** Time of the first linearizability violation up to the playhead, or null if none. */
  readonly firstContradiction: Micros | null;
  /** The language to open the share link in. Null unless the sender chose to include one. */
  readonly language: Language | null;
  /** The saved branches (alternative continuations of the run), newest last. */
  readonly branches: readonly LinkBranch[];
  /** Runs compared side by side with the main run. */
  readonly comparedRuns: readonly Run[];
  readonly title: string | null;
  readonly playing: boolean;
  readonly lock: LinkLock;
  /** The service and key to display. Null means the run's default. */
  readonly shown: NonNullable<Scenario['shown']> | null;
  readonly lesson: LessonPosition | null;
  /** The id of the coding challenge that the run's custom protocol was written for. */
  readonly challenge?: string;
  /**
   * The settings that the user chose in Tunable (quorum) mode. They are kept here while the run
   * uses another mode.
   */
  readonly savedTunableSettings?: Run['settings'];
  /**
   * True if the link had more interventions than the limit allows, and the excess was dropped while
   * decoding. This flag is not stored in the URL.
   */
  readonly isCutShort?: true;
}

export const LINK_DEFAULTS: Omit<LinkContent, 'run' | 'playhead'> = {
  prefixHash: null,
  firstContradiction: null,
  language: null,
  branches: [],
  comparedRuns: [],
  title: null,
  playing: false,
  lock: 'none',
  shown: null,
  lesson: null,
};

export type DecodeLinkResult = LinkResult<LinkContent>;
export type EncodeLinkResult = LinkResult<string>;

/** Maximum length of a share link, in characters. A larger scenario is offered as a file instead. */
export const LINK_LENGTH_MAX = 16_000;

export interface LinkLimits {
  /** The maximum length of the encoded link, in characters. */
  readonly length: number;
  /** The maximum decompressed size, in bytes. */
  readonly inflated: number;
  readonly branches: number;
}

const URL_LINK_LIMITS: LinkLimits = {
  length: LINK_LENGTH_MAX,
  inflated: 256_000,
  branches: MAX_LINK_BRANCHES,
};
/**
 * The limits for a run that is saved in browser storage. Such a run is encoded like a link, but
 * keeps all its branches and may be as large as the storage allows.
 */
export const STORAGE_LINK_LIMITS: LinkLimits = {
  length: 5_000_000,
  inflated: 100_000_000,
  branches: 1000,
};

interface ReadOptions {
  readonly limits?: LinkLimits | undefined;
  /**
   * If true, a link with too many interventions loses the excess. Otherwise such a link is
   * rejected.
   */
  readonly cutsShort?: boolean;
}

const TUPLE_LENGTH_MAX = 64;

const AT = {
  scenario: 0,
  mode: 1,
  settings: 2,
  seed: 3,
  interventions: 4,
  playhead: 5,
  engineRevision: 6,
  prefixHash: 7,
  firstContradiction: 8,
  branches: 9,
  compare: 10,
  shown: 11,
  language: 12,
  lesson: 13,
  lock: 14,
  title: 15,
  playing: 16,
  challenge: 17,
  meanings: 18,
  savedTunableSettings: 19,
  playedUntil: 20,
} as const;

/**
 * Encodes a share link as a URL fragment, without `#`. Fails if a run is invalid, or if the link or one of its text
 * fields is too long.
 */
export function encodeLink(
  given: Pick<LinkContent, 'run' | 'playhead'> & Partial<LinkContent>,
  limits = URL_LINK_LIMITS,
): EncodeLinkResult {
  const link: LinkContent = { ...LINK_DEFAULTS, ...given };
  const run = packRun(link.run);
  if (!run.ok) return run;
  const first = { run: link.run, packed: run.value };
  const branches = packBranches(link.branches, first, limits.branches);
  if (!branches.ok) return branches;
  const compare = packComparedRuns(link.comparedRuns, first);
  if (!compare.ok) return compare;
  const title = unpackOptionalText('title', link.title ?? 0);
  if (!title.ok) return title;
  const lesson = unpackLessonPosition(packLessonPosition(link.lesson));
  if (!lesson.ok) return lesson;

  const fields: Record<keyof typeof AT, unknown> = {
    ...run.value,
    playhead: link.playhead,
    playedUntil: (link.playedUntil ?? 0) > link.playhead ? link.playedUntil : 0,
    // `prefixHash` and `firstContradiction` are stored as their value plus one, so that 0 can mean null.
    prefixHash: link.prefixHash === null ? 0 : link.prefixHash + 1,
    firstContradiction: link.firstContradiction === null ? 0 : link.firstContradiction + 1,
    branches: branches.value,
    compare: compare.value,
    // The index of the displayed key is stored plus one, so that 0 can mean the default key.
    shown:
      1 + focusableKeys(link.run).findIndex((candidate) => isSameRunPart(candidate, link.shown)),
    language: link.language === null ? 0 : LINK_LANGUAGES.indexOf(link.language) + 1,
    lesson: packLessonPosition(link.lesson),
    lock: LOCKS.indexOf(link.lock),
    title: title.value ?? 0,
    playing: link.playing ? 1 : 0,
    challenge: link.challenge ?? 0,
    savedTunableSettings: packSettings(link.savedTunableSettings ?? []),
  };
  const numbers = readNumbers((name) => fields[name] ?? 0);
  if (!numbers.ok) return numbers;
  const tuple: unknown[] = [];
  for (const [name, at] of Object.entries(AT)) tuple[at] = fields[name as keyof typeof AT];
  while (tuple.at(-1) === 0) tuple.pop();

  const text = JSON.stringify(tuple);
  const fragment = `1.${toBase64Url(compress(text, DICTIONARY_1))}`;
  const inflates = new TextEncoder().encode(text).length <= limits.inflated;
  if (inflates && fragment.length <= limits.length) return { ok: true, value: fragment };
  return linkFailure('too-large', '', { limit: limits.length });
}

/** Decodes a share link, given as a whole URL or as its fragment with or without the `#`. */
export function decodeLink(text: string, options: ReadOptions = {}): DecodeLinkResult {
  const { limits = URL_LINK_LIMITS, cutsShort = false } = options;
  const tooLong = linkFailure('too-large', '', { limit: limits.length });
  if (text.length > limits.length + 2_000) return tooLong;
  const fragment = fragmentIn(text);
  if (fragment.length > limits.length) return tooLong;
  const parts = /^(\d{1,6})\.(.*)$/s.exec(fragment);
  if (parts === null) return linkFailure('not-a-link', '');
  const [, version, body] = parts;
  if (version !== '1') return linkFailure('unknown-version', '', { version: Number(version) });

  const bytes = fromBase64Url(body!);
  if (bytes === null) return linkFailure('damaged', '');
  const inflated = decompress(bytes, DICTIONARY_1, limits.inflated);
  if (inflated === 'damaged') return linkFailure('damaged', '');
  if (inflated === 'too-large') return linkFailure('too-large', '', { limit: limits.inflated });
  let tuple: unknown;
  try {
    tuple = JSON.parse(inflated.text);
  } catch {
    return linkFailure('damaged', '');
  }
  if (!Array.isArray(tuple) || tuple.length > TUPLE_LENGTH_MAX) return linkFailure('damaged', '');
  return fromTuple(tuple, limits, cutsShort);
}

function fromTuple(
  tuple: readonly unknown[],
  limits: LinkLimits,
  cutsShort: boolean,
): DecodeLinkResult {
  const field = (name: keyof typeof AT): unknown => tuple[AT[name]] ?? 0;
  const packed = {
    scenario: tuple[AT.scenario],
    mode: field('mode'),
    settings: field('settings'),
    seed: field('seed'),
    interventions: field('interventions'),
    meanings: field('meanings'),
    engineRevision: tuple[AT.engineRevision],
  };
  const numbers = readNumbers(field);
  if (!numbers.ok) return numbers;
  const title = unpackOptionalText('title', field('title'));
  if (!title.ok) return title;
  const report: RunDecodeContext = { cutsShort, found: {} };
  const run = unpackRun(packed, report);
  if (!run.ok) return run;
  const first = { run: run.value, packed, report };
  const branches = unpackBranches(field('branches'), first, limits.branches);
  if (!branches.ok) return branches;
  const compare = unpackComparedRuns(field('compare'), first);
  if (!compare.ok) return compare;
  const keys = focusableKeys(run.value);
  const shown = unpackWholeNumber('shown', field('shown'), keys.length);
  if (!shown.ok) return shown;
  const lesson = unpackLessonPosition(field('lesson'));
  if (!lesson.ok) return lesson;
  const savedTunableSettings = unpackSavedSettings(field('savedTunableSettings'), run.value);
  if (!savedTunableSettings.ok) return savedTunableSettings;
  const { playhead, playedUntil, prefixHash, firstContradiction, language, lock, playing } =
    numbers.value;
  const challenge = field('challenge');
  const value: LinkContent = {
    run: run.value,
    playhead,
    ...(playedUntil > playhead && { playedUntil }),
    prefixHash: prefixHash === 0 ? null : prefixHash - 1,
    firstContradiction: firstContradiction === 0 ? null : firstContradiction - 1,
    language: LINK_LANGUAGES[language - 1] ?? null,
    branches: branches.value,
    comparedRuns: compare.value,
    title: title.value,
    playing: playing === 1,
    lock: LOCKS[lock]!,
    shown: keys[shown.value - 1] ?? null,
    lesson: lesson.value,
    ...(typeof challenge === 'string' && { challenge }),
    ...(savedTunableSettings.value.length > 0 && {
      savedTunableSettings: savedTunableSettings.value,
    }),
    ...report.found,
  };
  return { ok: true, value };
}

/** Maximum values of a share link's numeric fields, other than those of the run itself. */
const BOUNDS = {
  playhead: Number.MAX_SAFE_INTEGER,
  playedUntil: Number.MAX_SAFE_INTEGER,
  prefixHash: 2 ** 32,
  firstContradiction: Number.MAX_SAFE_INTEGER,
  language: LINK_LANGUAGES.length,
  lock: LOCKS.length - 1,
  playing: 1,
} as const;
type Numbers = Record<keyof typeof BOUNDS, number>;

function readNumbers(field: (name: keyof Numbers) => unknown): LinkResult<Numbers> {
  const values: Partial<Numbers> = {};
  for (const name of Object.keys(BOUNDS) as (keyof Numbers)[]) {
    const number = unpackWholeNumber(name, field(name), BOUNDS[name]);
    if (!number.ok) return number;
    values[name] = number.value;
  }
  return { ok: true, value: values as Numbers };
}
