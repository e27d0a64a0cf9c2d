import type { RaftEvidence } from '../engine/index.ts';
import type { InjectedBugName } from '../app/run/bugs.ts';
import type { Messages } from '../i18n/en.ts';
import type { BugMessages } from '../i18n/bugs/en.ts';
import { placeName } from '../i18n/names.ts';

export const enabledBugsSentence = ({ on, list }: BugMessages, bugs: readonly string[]): string =>
  on({ bugs: bugs.map((name) => list[name as InjectedBugName].name) });

export function evidenceText(
  words: Messages,
  { hunt: { evidence } }: BugMessages,
  found: RaftEvidence,
): string {
  const place = placeName(words, found.host);
  switch (found.kind) {
    case 'second-leader':
      return evidence.secondLeader({ place, term: found.term });
    case 'lacks-committed':
      return evidence.lacksCommitted({ place, logIndex: found.index });
    case 'taken-twice':
      return evidence.takenTwice({
        place,
        key: found.key,
        valueShown: found.held,
        expectedBalance: found.right,
      });
  }
}
