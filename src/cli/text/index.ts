/** The CLI's translations. All languages are imported eagerly, since the browser never loads this file. */
import type { Language } from '../../ui/text/load.ts';
import { en as mistakes } from '../../ui/text/bugs/en.ts';
import type { BugMessages } from '../../ui/text/bugs/en.ts';
import { hiLatn as mistakesHiLatn } from '../../ui/text/bugs/hi-latn.ts';
import { hi as mistakesHi } from '../../ui/text/bugs/hi.ts';
import { en as outcomes } from '../../ui/text/page/outcomes/en.ts';
import type { OutcomeMessages } from '../../ui/text/page/outcomes/en.ts';
import { hiLatn as outcomesHiLatn } from '../../ui/text/page/outcomes/hi-latn.ts';
import { hi as outcomesHi } from '../../ui/text/page/outcomes/hi.ts';
import { en as problems } from '../../ui/text/problems/en.ts';
import type { ProblemMessages } from '../../ui/text/problems/en.ts';
import { hiLatn as problemsHiLatn } from '../../ui/text/problems/hi-latn.ts';
import { hi as problemsHi } from '../../ui/text/problems/hi.ts';
import { en } from './en.ts';
import type { CliMessages } from './en.ts';
import { hiLatn } from './hi-latn.ts';
import { hi } from './hi.ts';

/** All of the CLI's messages in one language. */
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
