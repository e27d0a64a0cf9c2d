/** The command line's catalogues: it has all of them at hand, and the page never loads any. */
import type { WordsLanguage } from '../load.ts';
import { en as mistakes } from '../mistakes/en.ts';
import type { MistakeMessages } from '../mistakes/en.ts';
import { hiLatn as mistakesHiLatn } from '../mistakes/hi-latn.ts';
import { hi as mistakesHi } from '../mistakes/hi.ts';
import { en as problems } from '../problems/en.ts';
import type { ProblemMessages } from '../problems/en.ts';
import { hiLatn as problemsHiLatn } from '../problems/hi-latn.ts';
import { hi as problemsHi } from '../problems/hi.ts';
import { en } from './en.ts';
import type { CliMessages } from './en.ts';
import { hiLatn } from './hi-latn.ts';
import { hi } from './hi.ts';

/** What the command line says, with what it shares with the page: sentences about files and bugs. */
export type CliWords = CliMessages & {
  readonly problems: ProblemMessages;
  readonly mistakes: Pick<MistakeMessages, 'list' | 'promises'>;
};

export const CLI_WORDS: Readonly<Record<WordsLanguage, CliWords>> = {
  en: { ...en, problems, mistakes },
  'hi-Latn': {
    ...hiLatn,
    problems: problemsHiLatn,
    mistakes: mistakesHiLatn,
  },
  hi: { ...hi, problems: problemsHi, mistakes: mistakesHi },
};
