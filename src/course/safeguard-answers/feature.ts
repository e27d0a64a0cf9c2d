import type { Feature } from '../../ui/kit/feature.ts';

/**
 * Adds the course's scripted demonstrations of protocol safeguards and bugs to the _What if?_ panel
 * and to the search.
 */
export const feature: Feature = {
  provides: {
    openSafeguardAnswer: (shell, subject) =>
      void import('../questions/open.ts').then(
        ({ openAnswer }) => openAnswer(shell, subject),
        shell.app.actions.reportPanelLoadFailure,
      ),
  },
  loadSearchEntries: async (language) =>
    (await import('./search-entries.ts')).loadSearchEntries(language),
};
