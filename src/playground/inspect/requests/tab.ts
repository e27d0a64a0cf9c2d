import type { InspectTab } from '../../../ui/kit/feature.ts';

export const requestsTab: InspectTab = {
  name: { en: 'Requests', 'hi-Latn': 'Requests', hi: 'रिक्वेस्ट' },
  inOpening: true,
  views: [
    {
      panels: ['operations', 'payments'],
      load: async () => (await import('./requests-view.tsx')).RequestsView,
    },
  ],
};
