import { useState } from 'react';
import { openPageAt } from '../../app/state/page-place.ts';
import { hasPanel } from '../../app/state/panels.ts';
import { ToolButton } from '../../ui/kit/buttons.tsx';
import { useShell } from '../../ui/kit/context.ts';
import { ToolIcon } from '../../ui/kit/icons/icons.tsx';
import { panelTitle } from '../../ui/kit/registry.ts';

/**
 * A search box that opens the search page with the user's query. The search index is not downloaded
 * until that page opens.
 */
export function SearchField({ prompt }: { readonly prompt: string }) {
  const { app, language } = useShell();
  const [query, setQuery] = useState('');
  if (!hasPanel('ask')) return null;
  return (
    <form
      className="field learn-search"
      onSubmit={(event) => {
        event.preventDefault();
        openPageAt(app, 'ask', query.trim());
      }}
    >
      <input
        type="search"
        aria-label={prompt}
        placeholder={prompt}
        value={query}
        autoCapitalize="none"
        autoComplete="off"
        enterKeyHint="search"
        onChange={({ target }) => setQuery(target.value)}
      />
      <ToolButton type="submit" aria-label={panelTitle('ask', language)}>
        <ToolIcon kind="inspect" />
      </ToolButton>
    </form>
  );
}
