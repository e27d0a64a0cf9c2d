/** The CLI's translations. All languages are imported eagerly, since the browser never loads this file. */
import type { Language } from '../load.ts';
import { en as mistakes } from '../bugs/en.ts';
import type { BugMessages } from '../bugs/en.ts';
import { hiLatn as mistakesHiLatn } from '../bugs/hi-latn.ts';
import { hi as mistakesHi } from '../bugs/hi.ts';
import { en as outcomes } from '../page/outcomes/en.ts';
import type { OutcomeMessages } from '../page/outcomes/en.ts';
import { hiLatn as outcomesHiLatn } from '../page/outcomes/hi-latn.ts';
import { hi as outcomesHi } from '../page/outcomes/hi.ts';
import { en as problems } from '../problems/en.ts';
import type { ProblemMessages } from '../problems/en.ts';
import { hiLatn as problemsHiLatn } from '../problems/hi-latn.ts';
import { hi as problemsHi } from '../problems/hi.ts';
import { en } from './en.ts';
import type { CliMessages } from './en.ts';
import { hiLatn } from './hi-latn.ts';
import { hi } from './hi.ts';

export type CliWords = CliMessages &
  OutcomeMessages & {
    readonly problems: ProblemMessages;
    readonly bugs: Pick<BugMessages, 'list' | 'promises'>;
  };

export const CLI_WORDS: Readonly<Record<Language, CliWords>> = {
  en: { ...en, ...outcomes, problems, bugs: mistakes },
  'hi-Latn': {
    ...hiLatn,
    ...outcomesHiLatn,
    problems: problemsHiLatn,
    bugs: mistakesHiLatn,
  },
  hi: { ...hi, ...outcomesHi, problems: problemsHi, bugs: mistakesHi },
};
