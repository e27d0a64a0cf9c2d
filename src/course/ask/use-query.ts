import { useEffect, useState } from 'react';
import { pageLocationInUrl, setPageLocationInUrl } from '../../app/state/page-place.ts';
import { useShell } from '../../ui/kit/context.ts';
import { MAX_QUERY_LENGTH } from './match/search-index.ts';

/**
 * The debounce delay for writing the query to the URL. Safari throws if the URL is replaced more
 * than 100 times in ten seconds.
 */
const ADDRESS_DELAY_MS = 300;

/**
 * Holds the search query, and copies it to the URL after a short delay. The returned `keepQuery`
 * updates the URL at once. Call it before navigating away, so that the Back button restores the
 * query.
 */
export function useSearchQuery() {
  const { store } = useShell().app;
  const [query, setQuery] = useState(() => pageLocationInUrl('ask').slice(0, MAX_QUERY_LENGTH));
  const keepQuery = (): void => {
    const { page, embedded } = store.getState();
    if (page === 'ask' && !embedded && pageLocationInUrl('ask') !== query)
      setPageLocationInUrl('ask', query);
  };
  useEffect(() => {
    const timer = setTimeout(keepQuery, ADDRESS_DELAY_MS);
    return () => clearTimeout(timer);
  });
  return { query, setQuery, keepQuery };
}
