/** What is said of a built-in system, by whose name its file in `systems/` goes. */
import type { WordsLanguage } from './language.ts';

interface Says<Numbers> {
  readonly name: string;
  readonly means: string;
  /** What it must show, by the claim's id. */
  readonly claims?: Readonly<Record<string, string>>;
  /** Absent: it is a map and no more. */
  readonly gallery?: GallerySays<Numbers>;
}

interface TrySays<Numbers> {
  readonly title: string;
  /** From its beginning on. */
  readonly see: string;
  /** In its place, one after the other, once what was done has come to something. */
  readonly turns?: readonly string[];
  /** What came of it; absent: what the whole run came to says it. */
  readonly came?: (n: Numbers) => string;
}

/** `Numbers`: what its runs are measured by. */
export interface GallerySays<Numbers> {
  /** What it is about, in one sentence. */
  readonly about: string;
  /** Why it begins in the mode that it has. */
  readonly why: string;
  /** What there is to try, and what is then to be seen, by the id of the try. */
  readonly tries: Readonly<Record<string, TrySays<Numbers>>>;
  /** What the run on screen came to. */
  readonly end: (n: Numbers) => string;
  /** A claim that is often made (`episode`), beside what this run measured. */
  readonly beside: readonly {
    readonly episode: string;
    readonly run: (n: Numbers) => string;
  }[];
}

export type SystemWords<Numbers = Readonly<Record<string, number>>> = Readonly<
  Record<WordsLanguage, Says<Numbers>>
>;

/** Of a system that only the command line lists: its claims, by language and id. */
export type ClaimWords = Readonly<Record<WordsLanguage, Readonly<Record<string, string>>>>;
