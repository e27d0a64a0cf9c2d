import { pageInQuery } from '../../app/state/destinations.ts';
import type { Feature } from '../../ui/kit/feature.ts';

export const feature: Feature = {
  loadSearchEntries: async (language) => (await import('./entries.ts')).loadSearchEntries(language),
  loadLearnEntries: async (language) => (await import('./entries.ts')).loadLearnEntries(language),
  onStart({ app }) {
    const id = new URLSearchParams(location.search).get('question');
    // If the URL names both a question and a page, the user opened the page after viewing the
    // question's answer. Do not open the answer again, because it would replace that page.
    if (id === null || pageInQuery(location.search)) return;
    import('./open.ts').then(
      ({ openQuestionFromUrl }) => openQuestionFromUrl(app, id),
      app.actions.reportPanelLoadFailure,
    );
  },
};
