/**
 * A run and a moment of it <-> a URL fragment: `1.` + base64url(deflate(tuple as JSON)).
 *
 * Fields are only ever appended to the tuple; zeros at its end are left out. A released version's
 * decoder stays for good, and so does the folder of its links (test/links). Decoding never throws
 * and its work is bounded: the length is capped first, then the inflated size, then the schema.
 */
import { isSame } from '../engine/index.ts';
import type { Micros, Run, Scenario } from '../engine/index.ts';
import { compress, decompress, fromBase64Url, toBase64Url } from './bytes.ts';
import { DICTIONARY_1 } from './dictionary.ts';
import { packLesson, readLesson } from './lesson.ts';
import type { LessonPlace } from './lesson.ts';
import { packBranches, packCompared, readBranches, readCompared } from './others.ts';
import type { LinkBranch } from './others.ts';
import { refused } from './problem.ts';
import type { Read } from './problem.ts';
import { keysOf, packRun, readRun } from './runs.ts';
import { readNumber, readText } from './values.ts';

export type { LessonPlace } from './lesson.ts';
export type { LinkBranch } from './others.ts';
export type { LinkProblem } from './problem.ts';

export const LANGUAGES = ['en', 'hi-Latn', 'hi'] as const;
export type LinkLanguage = (typeof LANGUAGES)[number];

/** What the reader may do: anything, or only play and compare. */
export const LOCKS = ['none', 'play'] as const;
export type Lock = (typeof LOCKS)[number];

/** What a link says. */
export interface Link {
  readonly run: Run;
  /** The moment shown. */
  readonly playhead: Micros;
  /** First 32 bits of the trace hash at the playhead; null when the sender did not know. */
  readonly prefixHash: number | null;
  /** When the first contradiction was found up to the playhead; null = none. */
  readonly firstContradiction: Micros | null;
  /** Only when the sender ticked it. */
  readonly language: LinkLanguage | null;
  /** Futures that were left and kept; newest last. */
  readonly branches: readonly LinkBranch[];
  /** The systems beside the one on screen. */
  readonly compare: readonly Run[];
  readonly title: string | null;
  /** Whether it plays once it is open, or holds at its moment. */
  readonly playing: boolean;
  readonly lock: Lock;
  /** What signs and phones show; null = what the run begins with. */
  readonly shown: NonNullable<Scenario['shown']> | null;
  /** The lesson that the run is part of. */
  readonly lesson: LessonPlace | null;
  /** One of its runs is of an earlier engine, and had to be changed to run on this one. Never encoded. */
  readonly migrated?: true;
}

/** What a link need not say, as every link reads that does not say it. */
export const UNSAID: Omit<Link, 'run' | 'playhead'> = {
  prefixHash: null,
  firstContradiction: null,
  language: null,
  branches: [],
  compare: [],
  title: null,
  playing: false,
  lock: 'none',
  shown: null,
  lesson: null,
};

export type Decoded = Read<Link>;
export type Encoded = Read<string>;

/** Longest link we make or read, in characters; a larger scenario is offered as a file. */
export const LINK_LENGTH_MAX = 16_000;
/** Bytes a link may inflate to. */
const INFLATED_MAX = 256_000;
const TUPLE_LENGTH_MAX = 64;

/** Positions in the tuple. */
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
} as const;

/**
 * The bare fragment. Refused when a run does not resolve, a text is too long or the link would be.
 */
export function encodeLink(said: Pick<Link, 'run' | 'playhead'> & Partial<Link>): Encoded {
  const link: Link = { ...UNSAID, ...said };
  const run = packRun(link.run);
  if (!run.ok) return run;
  const first = { run: link.run, packed: run.value };
  const branches = packBranches(link.branches, first);
  if (!branches.ok) return branches;
  const compare = packCompared(link.compare, first);
  if (!compare.ok) return compare;
  const title = readText('title', link.title ?? 0);
  if (!title.ok) return title;

  const fields: Record<keyof typeof AT, unknown> = {
    ...run.value,
    playhead: link.playhead,
    // Shifted by one: 0 = not known, none.
    prefixHash: link.prefixHash === null ? 0 : link.prefixHash + 1,
    firstContradiction: link.firstContradiction === null ? 0 : link.firstContradiction + 1,
    branches: branches.value,
    compare: compare.value,
    // Shifted by one: 0 = not said.
    shown: 1 + keysOf(link.run).findIndex((one) => isSame(one, link.shown)),
    language: link.language === null ? 0 : LANGUAGES.indexOf(link.language) + 1,
    lesson: packLesson(link.lesson),
    lock: LOCKS.indexOf(link.lock),
    title: title.value ?? 0,
    playing: link.playing ? 1 : 0,
  };
  const tuple: unknown[] = [];
  for (const [name, at] of Object.entries(AT)) tuple[at] = fields[name as keyof typeof AT];
  while (tuple.at(-1) === 0) tuple.pop();

  const text = JSON.stringify(tuple);
  const fragment = `1.${toBase64Url(compress(text, DICTIONARY_1))}`;
  // Ids are ASCII, and free text is short: characters are bytes here, near enough.
  const inflates = text.length <= INFLATED_MAX;
  if (inflates && fragment.length <= LINK_LENGTH_MAX) return { ok: true, value: fragment };
  return refused('too-large', '', { limit: LINK_LENGTH_MAX });
}

/** Reads a bare fragment, `#fragment`, or a whole URL. */
export function decodeLink(text: string): Decoded {
  if (text.length > LINK_LENGTH_MAX + 2_000) {
    return refused('too-large', '', { limit: LINK_LENGTH_MAX });
  }
  const fragment = text.trim().replace(/^[^#]*#/, '');
  if (fragment.length > LINK_LENGTH_MAX)
    return refused('too-large', '', { limit: LINK_LENGTH_MAX });
  const parts = /^(\d{1,6})\.(.*)$/s.exec(fragment);
  if (parts === null) return refused('not-a-link', '');
  const [, version, body] = parts;
  if (version !== '1') return refused('unknown-version', '', { version: Number(version) });

  const bytes = fromBase64Url(body!);
  if (bytes === null) return refused('damaged', '');
  const inflated = decompress(bytes, DICTIONARY_1, INFLATED_MAX);
  if (inflated === 'damaged') return refused('damaged', '');
  if (inflated === 'too-large') return refused('too-large', '', { limit: INFLATED_MAX });
  let tuple: unknown;
  try {
    tuple = JSON.parse(inflated.text);
  } catch {
    return refused('damaged', '');
  }
  if (!Array.isArray(tuple) || tuple.length > TUPLE_LENGTH_MAX) return refused('damaged', '');
  return fromTuple(tuple);
}

function fromTuple(tuple: readonly unknown[]): Decoded {
  const field = (name: keyof typeof AT): unknown => tuple[AT[name]] ?? 0;
  const packed = {
    scenario: tuple[AT.scenario],
    mode: field('mode'),
    settings: field('settings'),
    seed: field('seed'),
    interventions: field('interventions'),
    engineRevision: tuple[AT.engineRevision],
  };
  const numbers = readNumbers(field);
  if (!numbers.ok) return numbers;
  const title = readText('title', field('title'));
  if (!title.ok) return title;
  const found: { migrated?: true } = {};
  const onMigrated = (): void => {
    found.migrated = true;
  };
  const run = readRun(packed, onMigrated);
  if (!run.ok) return run;
  const first = { run: run.value, packed, onMigrated };
  const branches = readBranches(field('branches'), first);
  if (!branches.ok) return branches;
  const compare = readCompared(field('compare'), first);
  if (!compare.ok) return compare;
  const keys = keysOf(run.value);
  const shown = readNumber('shown', field('shown'), keys.length);
  if (!shown.ok) return shown;
  const lesson = readLesson(field('lesson'));
  if (!lesson.ok) return lesson;
  const { playhead, prefixHash, firstContradiction, language, lock, playing } = numbers.value;
  const value: Link = {
    run: run.value,
    playhead,
    prefixHash: prefixHash === 0 ? null : prefixHash - 1,
    firstContradiction: firstContradiction === 0 ? null : firstContradiction - 1,
    language: LANGUAGES[language - 1] ?? null,
    branches: branches.value,
    compare: compare.value,
    title: title.value,
    playing: playing === 1,
    lock: LOCKS[lock]!,
    shown: keys[shown.value - 1] ?? null,
    lesson: lesson.value,
    ...found,
  };
  return { ok: true, value };
}

/** The numbers around the run, and how large each may be. */
const BOUNDS = {
  playhead: Number.MAX_SAFE_INTEGER,
  prefixHash: 2 ** 32,
  firstContradiction: Number.MAX_SAFE_INTEGER,
  language: LANGUAGES.length,
  lock: LOCKS.length - 1,
  playing: 1,
} as const;
type Numbers = Record<keyof typeof BOUNDS, number>;

function readNumbers(field: (name: keyof Numbers) => unknown): Read<Numbers> {
  const values: Partial<Numbers> = {};
  for (const name of Object.keys(BOUNDS) as (keyof Numbers)[]) {
    const number = readNumber(name, field(name), BOUNDS[name]);
    if (!number.ok) return number;
    values[name] = number.value;
  }
  return { ok: true, value: values as Numbers };
}
