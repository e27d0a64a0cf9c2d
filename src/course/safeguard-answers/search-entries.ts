/**
 * Builds the search entries for the protocol safeguards, and for the bugs that have a scripted
 * demonstration.
 */
import { isTaughtBug } from '../../engine/internal.ts';
import { answerDurationSeconds } from '../content/answers/list.ts';
import type { SafeguardId } from '../../engine/internal.ts';
import { loadBugMessages } from '../../ui/text/bugs/load.ts';
import { upperFirst } from '../../ui/text/datatypes/record.ts';
import type { Language } from '../../ui/text/load.ts';
import { SAFEGUARD_NAMES } from '../../ui/text/safeguard-names.ts';
import { loadSceneText } from '../content/answers/text/scenes/load.ts';
import type { SearchEntry } from '../../ui/kit/search-entry.ts';
import { openAnswer } from '../questions/open.ts';
import { loadSafeguardMessages } from '../../playground/what-if/safeguards/text/load.ts';

export async function loadSearchEntries(language: Language): Promise<SearchEntry[]> {
  const [text, bugs, { captions }] = await Promise.all([
    loadSafeguardMessages(language),
    loadBugMessages(language),
    loadSceneText(language),
  ]);
  const safeguards = (Object.keys(SAFEGUARD_NAMES) as SafeguardId[]).map((id): SearchEntry => ({
    kind: 'safeguard',
    id,
    title: upperFirst(SAFEGUARD_NAMES[id]),
    summary: text.does[id],
    text: captions[id],
    runSeconds: () => answerDurationSeconds({ safeguard: id }),
    open: (shell) => openAnswer(shell, { safeguard: id }),
  }));
  const scripted = Object.keys(bugs.list)
    .filter(isTaughtBug)
    .map((id): SearchEntry => ({
      kind: 'bug',
      id,
      title: bugs.list[id].name,
      summary: bugs.list[id].text,
      text: captions[id],
      runSeconds: () => answerDurationSeconds({ bug: id }),
      open: (shell) => openAnswer(shell, { bug: id }),
    }));
  return [...safeguards, ...scripted];
}
