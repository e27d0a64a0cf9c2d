import type { Feature } from '../../ui/kit/feature.ts';
import { LazyScenarioLinks } from './scenario-links-place.tsx';
import { loadSystemStage } from './story/load-stage.ts';

export const feature: Feature = {
  pages: [
    {
      id: 'systems',
      address: 'systems',
      title: { en: 'Systems', 'hi-Latn': 'Systems', hi: 'सिस्टम' },
      hint: {
        en: 'UPI, IRCTC, WhatsApp and others',
        'hi-Latn': 'UPI, IRCTC, WhatsApp aur kai doosre',
        hi: 'UPI, IRCTC, WhatsApp और कई दूसरे',
      },
      load: async () => (await import('./systems-page.tsx')).SystemsPage,
    },
  ],
  sheets: [
    {
      id: 'system',
      formerIds: ['grid'],
      ofOneRun: true,
      modeless: true,
      load: async () => (await import('./sheet/system-panel.tsx')).SystemPanel,
    },
    {
      id: 'decisions',
      title: { en: 'Decisions', 'hi-Latn': 'Faisle', hi: 'फ़ैसले' },
      ofOneRun: true,
      modeless: true,
      load: async () => (await import('./decisions/decisions-panel.tsx')).DecisionsPanel,
    },
  ],
  slots: { belowMode: LazyScenarioLinks },
  provides: { loadSystemStage },
  loadSearchEntries: async (language) =>
    (await import('./search-entries.ts')).loadSearchEntries(language),
};
