import { answerDurationSeconds } from '../content/answers/list.ts';
import { QUESTION_IDS } from '../content/answers/questions.ts';
import type { QuestionId } from '../content/answers/questions.ts';
import type { TranslatedLabel } from '../../ui/kit/feature.ts';
import type { Language } from '../../ui/text/load.ts';
import { loadQuestionText } from '../content/answers/text/questions/load.ts';
import type { LearnEntry, SearchEntry } from '../../ui/kit/search-entry.ts';
import { openAnswer } from './open.ts';
import { QUESTION_ALIASES } from './aliases.ts';

export async function loadSearchEntries(language: Language): Promise<SearchEntry[]> {
  const texts = await loadQuestionText(language);
  return QUESTION_IDS.map((id) => ({
    kind: 'question',
    id,
    title: texts[id].question,
    summary: texts[id].answer,
    aliases: QUESTION_ALIASES[id],
    runSeconds: () => answerDurationSeconds({ question: id }),
    open: (shell) => openAnswer(shell, { question: id }),
  }));
}

/**
 * The heading of each topic, keyed by the id of the topic's first question. Questions are ordered
 * by topic, so a heading covers all questions up to the next heading.
 */
const TOPICS: Partial<Record<QuestionId, TranslatedLabel>> = {
  'partition-or-shard': {
    en: 'CAP and partitions',
    'hi-Latn': 'CAP aur partition',
    hi: 'CAP और network partition',
  },
  'why-majority': {
    en: 'Majorities and failover',
    'hi-Latn': 'Majority aur failover',
    hi: 'Majority और failover',
  },
  'committed-entry': {
    en: 'Raft’s elections and log',
    'hi-Latn': 'Election aur Raft log',
    hi: 'Raft का चुनाव और log',
  },
  'leader-read': { en: 'Stale reads', 'hi-Latn': 'Stale reads', hi: 'Stale read' },
  'quorum-overlap': {
    en: 'Quorums: N, R and W',
    'hi-Latn': 'Quorum: N, R aur W',
    hi: 'Quorum: N, R और W',
  },
  conflict: {
    en: 'Conflicts, clocks and retries',
    'hi-Latn': 'Conflict, clock aur retry',
    hi: 'Conflict, घड़ी और retry',
  },
};

export async function loadLearnEntries(language: Language): Promise<LearnEntry[]> {
  const texts = await loadQuestionText(language);
  let topic = '';
  return QUESTION_IDS.map((id) => ({
    kind: 'question',
    id,
    title: texts[id].question,
    topic: (topic = TOPICS[id]?.[language] ?? topic),
    open: (shell) => openAnswer(shell, { question: id }),
  }));
}
