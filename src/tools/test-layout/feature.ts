import type { Feature } from '../../ui/kit/feature.ts';
import { incidentTab } from './open-run/incident-tab/tab.ts';

const title = { en: 'Test a layout', 'hi-Latn': 'Layout test kijiye', hi: 'Layout टेस्ट कीजिए' };

/**
 * The page "Test a layout". It has two URLs, one for each kind of input: `decide` for a table of
 * round-trip times, and `operate` for the run that is open on the map. Both URLs have been
 * published, so they must not change.
 */
export const feature: Feature = {
  pages: [
    {
      id: 'decide',
      address: 'decide',
      parent: 'tools',
      title,
      hint: {
        en: 'What your sites survive, and at which consistency level',
        'hi-Latn': 'Aapki sites kya jhel lengi, aur kis consistency level par',
        hi: 'आपकी साइटें क्या झेल लेंगी, और किस consistency level पर',
      },
      load: async () => (await import('./round-trips/decide-panel.tsx')).DecidePanel,
      loadShareContent: async () =>
        (await import('./round-trips/share-content.ts')).decisionShareContent,
    },
    {
      id: 'operate',
      address: 'operate',
      parent: 'decide',
      title,
      load: async () => (await import('./open-run/operate-page.tsx')).FaultTestsPage,
      loadShareContent: async () =>
        (await import('./open-run/share-content.ts')).faultTestsShareContent,
    },
  ],
  inspectTabs: [incidentTab],
  loadWorkForm: async () => [
    (await import('./round-trips/work-form.ts')).decisionWorkItemOpener,
    (await import('./open-run/work-form.ts')).targetsWorkItemOpener,
  ],
};
