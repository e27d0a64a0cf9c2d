/** The command line's catalogues: it has all of them at hand, and the page never loads any. */
import { SYSTEM_WORDS } from '../all-systems.ts';
import type { WordsLanguage } from '../load.ts';
import { en as mistakes } from '../mistakes/en.ts';
import type { MistakeMessages } from '../mistakes/en.ts';
import { hiLatn as mistakesHiLatn } from '../mistakes/hi-latn.ts';
import { hi as mistakesHi } from '../mistakes/hi.ts';
import { en as problems } from '../problems/en.ts';
import type { ProblemMessages } from '../problems/en.ts';
import { hiLatn as problemsHiLatn } from '../problems/hi-latn.ts';
import { hi as problemsHi } from '../problems/hi.ts';
import { claims as monsoon } from '../systems/monsoon-2023.ts';
import { claims as whatif } from '../systems/whatif.ts';
import { en } from './en.ts';
import type { CliMessages } from './en.ts';
import { hiLatn } from './hi-latn.ts';
import { hi } from './hi.ts';

/** What the command line says, with what it shares with the page: sentences about files and bugs. */
export type CliWords = CliMessages & {
  readonly problems: ProblemMessages;
  readonly mistakes: Pick<MistakeMessages, 'list' | 'promises'>;
  /** What systems must show, by system and claim. */
  readonly claims: Readonly<Record<string, Readonly<Record<string, string>>>>;
};

const claimsIn = (language: WordsLanguage): CliWords['claims'] => ({
  ...Object.fromEntries(
    Object.entries(SYSTEM_WORDS).map(([name, says]) => [name, says[language].claims ?? {}]),
  ),
  whatif: whatif[language],
  'monsoon-2023': monsoon[language],
});

export const CLI_WORDS: Readonly<Record<WordsLanguage, CliWords>> = {
  en: { ...en, problems, mistakes, claims: claimsIn('en') },
  'hi-Latn': {
    ...hiLatn,
    problems: problemsHiLatn,
    mistakes: mistakesHiLatn,
    claims: claimsIn('hi-Latn'),
  },
  hi: { ...hi, problems: problemsHi, mistakes: mistakesHi, claims: claimsIn('hi') },
};
