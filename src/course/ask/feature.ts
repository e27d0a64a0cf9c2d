import { pageInQuery } from '../../app/state/destinations.ts';
import type { Feature } from '../../ui/kit/feature.ts';
import { installedFeatures } from '../../ui/kit/registry.ts';

export const feature: Feature = {
  pages: [
    {
      id: 'ask',
      address: 'ask',
      title: { en: 'Search', 'hi-Latn': 'Khoj', hi: 'खोज' },
      isUnlisted: true,
      load: async () => (await import('./page.tsx')).AskPage,
    },
  ],
  onStart({ app: { store } }) {
    // The search entries are the slowest part to load, so download them in parallel with the search
    // page's code. Errors are ignored here, because the search page loads the entries again and
    // reports a failure itself.
    const fetchEntries = (): void => {
      const { language } = store.getState();
      for (const { loadSearchEntries } of installedFeatures())
        loadSearchEntries?.(language).catch(() => undefined);
      import('./library.ts')
        .then(({ searchLibrary }) => searchLibrary.load(language))
        .catch(() => undefined);
    };
    if (pageInQuery(location.search) === 'ask') return fetchEntries();
    const stop = store.subscribe(({ page }) => {
      if (page !== 'ask') return;
      stop();
      fetchEntries();
    });
  },
  shortcuts: [
    { key: '/', panel: 'ask', description: { en: 'search', 'hi-Latn': 'khoj', hi: 'खोज' } },
  ],
};
