/** All entries as folds, under a filter. `?glossary=quorum` unfolds that one. */
import { useEffect, useRef, useState } from 'react';
import { PAGES } from '../../../store/state/destinations.ts';
import { TERMS, findTerms } from '../../../words/glossary/terms.ts';
import type { Term } from '../../../words/glossary/terms.ts';
import { loadGlossary } from '../../../words/load-glossary.ts';
import type { GlossaryMessages } from '../../../words/load-glossary.ts';
import { useWords } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { ENTRIES } from './entries.ts';
import { Entry, Name } from './entry.tsx';

/** Without case, hyphens and the nukta, which many keyboards lack. */
const plain = (text: string): string =>
  text
    .normalize('NFD')
    .replaceAll('\u093c', '')
    .replaceAll(/[\s-]+/g, ' ')
    .trim()
    .toLowerCase();

/** Entries of that name; else those with it in their gloss or definition. */
function matching(says: GlossaryMessages, filter: string): readonly Term[] {
  const has = (text = ''): boolean => plain(text).includes(plain(filter));
  const spelled = new Set(findTerms(filter).map(({ term }) => term));
  const named = TERMS.filter(
    (term) => spelled.has(term) || has(ENTRIES[term][0]) || has(says.synonyms[term]),
  );
  return named.length > 0 ? named : TERMS.filter((term) => says.entries[term].some(has));
}

export function GlossaryPanel() {
  const says = usePanelPart(loadGlossary);
  return says && <Glossary says={says} />;
}

function Glossary({ says }: { readonly says: GlossaryMessages }) {
  const { navigation } = useWords();
  const [filter, setFilter] = useState('');
  const [addressed] = useState(() => new URLSearchParams(location.search).get(PAGES.glossary));
  const start = useRef<HTMLElement>(null);
  useEffect(() => {
    start.current?.focus();
    start.current?.scrollIntoView();
  }, []);
  const terms = matching(says, filter);
  return (
    <Panel title={navigation.glossary}>
      <label className="field glossary-filter">
        {says.filter}
        <input
          type="search"
          value={filter}
          autoCapitalize="none"
          onChange={({ target }) => setFilter(target.value)}
        />
      </label>
      <output className="second">{says.found({ n: terms.length, of: TERMS.length })}</output>
      {terms.map((term) => (
        <details
          key={term}
          className="panel-row glossary-fold"
          open={term === addressed || terms.length === 1}
        >
          <summary ref={term === addressed ? start : null}>
            <Name says={says} term={term} />
          </summary>
          <Entry says={says} term={term} />
        </details>
      ))}
    </Panel>
  );
}
