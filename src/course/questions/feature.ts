import { pageInQuery } from '../../app/state/destinations.ts';
import type { Feature } from '../../ui/kit/feature.ts';

export const feature: Feature = {
  loadSearchEntries: async (language) => (await import('./entries.ts')).searchEntries(language),
  loadLearnEntries: async (language) => (await import('./entries.ts')).learnEntries(language),
  onStart({ app }) {
    const id = new URLSearchParams(location.search).get('question');
    // If the URL also names a page, that page was opened on top of the answer, so do not open the
    // answer over it.
    if (id === null || pageInQuery(location.search)) return;
    import('./open.ts').then(
      ({ openQuestionFromUrl }) => openQuestionFromUrl(app, id),
      app.actions.reportPanelLoadFailure,
    );
  },
};
