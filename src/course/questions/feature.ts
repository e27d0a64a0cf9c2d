import { pageInQuery } from '../../app/state/destinations.ts';
import type { Feature } from '../../ui/kit/feature.ts';

export const feature: Feature = {
  loadSearchEntries: async (language) => (await import('./entries.ts')).searchEntries(language),
  loadLearnEntries: async (language) => (await import('./entries.ts')).learnEntries(language),
  onStart({ app }) {
    const id = new URLSearchParams(location.search).get('question');
    // If the URL names a page as well as a question, the user opened that page after the question's
    // answer. Do not open the answer, because it would replace the page.
    if (id === null || pageInQuery(location.search)) return;
    import('./open.ts').then(
      ({ openQuestionFromUrl }) => openQuestionFromUrl(app, id),
      app.actions.reportPanelLoadFailure,
    );
  },
};
