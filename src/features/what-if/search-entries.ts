/** The safeguards, and the bugs that have a short run, as the search finds them. */
import { isScriptedBug, secondsOfShortRun } from '../../engine/internal.ts';
import type { SafeguardId } from '../../engine/internal.ts';
import { loadBugMessages } from '../../i18n/bugs/load.ts';
import { upperFirst } from '../../i18n/datatypes/record.ts';
import type { Language } from '../../i18n/load.ts';
import { SAFEGUARD_NAMES } from '../../i18n/safeguard-names.ts';
import { loadShortRunMessages } from '../../i18n/short-run/load.ts';
import type { SearchEntry } from '../../kit/search-entry.ts';
import { playBug, playSafeguard } from './safeguards/short-run.ts';
import { loadSafeguards } from './safeguards/text/load.ts';

export async function searchEntries(language: Language): Promise<SearchEntry[]> {
  const [text, bugs, { stories }] = await Promise.all([
    loadSafeguards(language),
    loadBugMessages(language),
    loadShortRunMessages(language),
  ]);
  const safeguards = (Object.keys(SAFEGUARD_NAMES) as SafeguardId[]).map((id): SearchEntry => ({
    kind: 'safeguard',
    id,
    title: upperFirst(SAFEGUARD_NAMES[id]),
    summary: text.does[id],
    text: [stories[id]],
    runSeconds: secondsOfShortRun(id),
    open: (shell) => playSafeguard(shell, id),
  }));
  const scripted = Object.keys(bugs.list)
    .filter(isScriptedBug)
    .map((id): SearchEntry => ({
      kind: 'bug',
      id,
      title: bugs.list[id].name,
      summary: bugs.list[id].text,
      text: [stories[id]],
      runSeconds: secondsOfShortRun(id),
      open: (shell) => playBug(shell, id),
    }));
  return [...safeguards, ...scripted];
}
