import { secondsOfAnswer } from '../../content/answers/list.ts';
import { QUESTION_IDS } from '../../content/answers/questions.ts';
import type { Language } from '../../i18n/load.ts';
import { loadQuestions } from '../../content/answers/text/questions/load.ts';
import type { SearchEntry } from '../../kit/search-entry.ts';
import { openAnswer } from '../../views/questions/open.ts';
import { ALIASES } from './aliases.ts';

export async function searchEntries(language: Language): Promise<SearchEntry[]> {
  const texts = await loadQuestions(language);
  return QUESTION_IDS.map((id) => ({
    kind: 'question',
    id,
    title: texts[id].question,
    summary: texts[id].answer,
    aliases: ALIASES[id],
    runSeconds: secondsOfAnswer({ question: id }),
    open: (shell) => openAnswer(shell, { question: id }),
  }));
}
