/** All glossary entries, collapsible and filterable. `?glossary=quorum` expands that entry. */
import { useEffect, useRef, useState } from 'react';
import { addressOf } from '../../app/state/destinations.ts';
import { GLOSSARY_TERMS, findTerms } from '../../i18n/glossary-terms.ts';
import type { Term } from '../../i18n/glossary-terms.ts';
import { loadGlossary } from './glossary/text/load.ts';
import type { GlossaryMessages } from './glossary/text/en.ts';
import { useShell } from '../../kit/context.ts';
import { usePanelChunk } from '../../kit/lazy.ts';
import { LearnPage } from './learn-page.tsx';
import { ENTRIES } from './glossary/entries.ts';
import { GlossaryEntry, Name } from './glossary/entry.tsx';
import { panelTitle } from '../../kit/registry.ts';

/** Normalises text for search: ignores case, hyphens and the Devanagari nukta dot, which many keyboards lack. */
const plain = (text: string): string =>
  text
    .normalize('NFD')
    .replaceAll('\u093c', '')
    .replaceAll(/[\s-]+/g, ' ')
    .trim()
    .toLowerCase();

/** The glossary terms whose name matches `filter` or, if none does, those whose definition matches. */
function matching(messages: GlossaryMessages, filter: string): readonly Term[] {
  const has = (text = ''): boolean => plain(text).includes(plain(filter));
  const spelled = new Set(findTerms(filter).map(({ term }) => term));
  const named = GLOSSARY_TERMS.filter(
    (term) => spelled.has(term) || has(ENTRIES[term][0]) || has(messages.synonyms[term]),
  );
  return named.length > 0
    ? named
    : GLOSSARY_TERMS.filter((term) => messages.entries[term].some(has));
}

export function GlossaryPage() {
  const messages = usePanelChunk(loadGlossary);
  return messages && <Glossary text={messages} />;
}

function Glossary({ text }: { readonly text: GlossaryMessages }) {
  const { language } = useShell();
  const [filter, setFilter] = useState('');
  const [addressed] = useState(() =>
    new URLSearchParams(location.search).get(addressOf('glossary')),
  );
  const start = useRef<HTMLElement>(null);
  useEffect(() => {
    start.current?.focus();
    start.current?.scrollIntoView();
  }, []);
  const terms = matching(text, filter);
  return (
    <LearnPage title={panelTitle('glossary', language)}>
      <label className="field glossary-filter">
        {text.filter}
        <input
          type="search"
          value={filter}
          autoCapitalize="none"
          onChange={({ target }) => setFilter(target.value)}
        />
      </label>
      <output className="second">
        {text.found({ matchCount: terms.length, entryCount: GLOSSARY_TERMS.length })}
      </output>
      <div className="glossary-terms">
        {terms.map((term) => (
          <details
            key={term}
            className="panel-row glossary-fold"
            open={term === addressed || terms.length === 1}
          >
            <summary ref={term === addressed ? start : null}>
              <Name text={text} term={term} />
            </summary>
            <GlossaryEntry text={text} term={term} />
          </details>
        ))}
      </div>
    </LearnPage>
  );
}
