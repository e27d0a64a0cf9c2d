/**
 * The search page. The query is kept in the URL, as `?ask=WORDS`, so that the browser's Back button
 * returns to the results.
 */
import { useEffect, useId, useMemo, useRef, useState } from 'react';
import type { KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { LANGUAGE_CHOICES } from '../../ui/text/load.ts';
import type { Language } from '../../ui/text/load.ts';
import { useShell } from '../../ui/kit/context.ts';
import { overrideShortcuts } from '../../ui/kit/keys.ts';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { Page } from '../../ui/kit/page.tsx';
import { panelTitle } from '../../ui/kit/registry.ts';
import { searchLibrary } from './library.ts';
import { MAX_QUERY_LENGTH } from './match/search-index.ts';
import { SearchResultItem } from './result.tsx';
import type { AskMessages } from './text/en.ts';
import { loadAskText } from './text/load.ts';
import { SuggestedTopics } from './topics.tsx';
import { useSearchQuery } from './use-query.ts';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';
import './ask.css';

const loadEntries = (language: Language) => searchLibrary.load(language);

export function AskPage() {
  const text = usePanelChunk(loadAskText);
  return text && <Ask text={text} />;
}

function Heading(props: {
  readonly text: AskMessages;
  readonly id: string;
  readonly hitCount: number;
  readonly hasAnswer: boolean;
}) {
  const { text, id, hitCount } = props;
  return props.hasAnswer ? (
    <>
      <span className="sr-only">{text.found({ count: hitCount })} </span>
      <b id={id}>{text.results}</b>
    </>
  ) : (
    <>
      <b>{text.notCovered}</b> <span id={id}>{hitCount > 0 ? text.nearest : text.tryOthers}</span>
    </>
  );
}

/** Loads the search index, and searches it again whenever the query changes or the index grows. */
function useSearch(query: string, language: Language) {
  const isLoaded = usePanelChunk(loadEntries) !== null;
  const entries = searchLibrary.entriesIn(language);
  const progress = useStore(searchLibrary.progress);
  const languageCount = progress.languages;
  const found = useMemo(
    () => (progress && query.trim() !== '' ? searchLibrary.index.search(query) : null),
    [query, progress],
  );
  // To save bandwidth, download the other languages only once the user has typed something.
  const isSearching = isLoaded && query !== '';
  // `isSettled` becomes true once all languages are indexed. Until then the order of the results
  // may change, so the status line shows "Loading".
  const [isSettled, setSettled] = useState(languageCount === LANGUAGE_CHOICES.length);
  useEffect(() => {
    if (isSearching) void searchLibrary.loadAll().then(() => setSettled(true));
  }, [isSearching]);
  return { found, entries, languageCount, isLoaded, isSettled };
}

function Ask({ text }: { readonly text: AskMessages }) {
  const shell = useShell();
  const { app, screen, language } = shell;
  const { query, setQuery, keepQuery } = useSearchQuery();
  const headingId = useId();
  const field = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLOListElement>(null);
  const { found, entries, languageCount, isLoaded, isSettled } = useSearch(query, language);
  useEffect(() => {
    field.current?.focus();
    return overrideShortcuts(screen, { '/': () => field.current?.focus() });
  }, [screen]);

  const onKeyDown = (event: KeyboardEvent): void => {
    const stops = [field.current!, ...(list.current?.querySelectorAll('button') ?? [])];
    const at = stops.findIndex((stop) => stop === event.target);
    const stride = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    // Ignore key presses while an input method editor (IME) is composing text, because the IME
    // needs those keys to choose among its suggestions.
    if (event.nativeEvent.isComposing) return;
    if (stride) stops[at + stride]?.focus();
    else if (event.key === 'Escape' && query === '') app.actions.openPanel(null);
    else if (event.key === 'Enter' && at === 0) stops[1]?.focus();
    else return;
    event.preventDefault();
  };

  const hits = found?.hits.filter(({ key }) => entries.has(key)) ?? [];
  const hasAnswer = hits.length > 0 && found!.isCovered;
  return (
    <Page title={panelTitle('ask', language)}>
      <div className="field ask-field" data-languages={languageCount}>
        <input
          ref={field}
          type="search"
          aria-label={text.prompt}
          placeholder={text.prompt}
          value={query}
          maxLength={MAX_QUERY_LENGTH}
          autoCapitalize="none"
          autoComplete="off"
          enterKeyHint="search"
          onChange={({ target }) => setQuery(target.value)}
          onKeyDown={onKeyDown}
        />
      </div>
      <output {...ANNOUNCED_PROPS} className="ask-status">
        {found && (isSettled || hasAnswer) ? (
          <Heading text={text} id={headingId} hitCount={hits.length} hasAnswer={hasAnswer} />
        ) : null}{' '}
        {!isSettled && query !== '' && text.loading}
      </output>
      {hits.length > 0 && (hasAnswer || isSettled) && (
        <ol ref={list} className="plain-list" aria-labelledby={headingId}>
          {hits.map(({ key, part }) => {
            const entry = entries.get(key)!;
            const shown = (part !== null && entry.parts?.[part]) || entry;
            const open = (): void => {
              keepQuery();
              shown.open(shell);
            };
            return (
              <SearchResultItem
                key={key}
                text={text}
                entry={entry}
                onKeyDown={onKeyDown}
                part={shown}
                onOpen={open}
              />
            );
          })}
        </ol>
      )}
      {!hasAnswer && (isLoaded || query === '') && (
        <SuggestedTopics
          text={text}
          onChoose={(topic) => {
            setQuery(topic);
            // Focus the page rather than the search field, which would open a phone's keyboard over
            // the results.
            field.current?.closest('main')?.focus();
          }}
        />
      )}
    </Page>
  );
}
