import type { RaftEvidence, Scenario } from '../engine/index.ts';
import { enabledBugs } from '../app/run/fault-status.ts';
import type { InjectedBugName } from '../app/run/bugs.ts';
import type { Messages } from '../i18n/en.ts';
import { loadBugMessages } from '../i18n/bugs/load.ts';
import type { BugMessages } from '../i18n/bugs/en.ts';
import type { Language } from '../i18n/load.ts';
import { placeName } from '../i18n/names.ts';

export const enabledBugsSentence = ({ on, list }: BugMessages, bugs: readonly string[]): string =>
  on({ bugs: bugs.map((name) => list[name as InjectedBugName].name) });

/** Lists the scenario's injected bugs, for an exported image. Null if none is enabled. */
export async function loadEnabledBugsText(
  scenario: Scenario,
  language: Language,
): Promise<string | null> {
  const bugs = enabledBugs(scenario);
  return bugs.length === 0 ? null : enabledBugsSentence(await loadBugMessages(language), bugs);
}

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
