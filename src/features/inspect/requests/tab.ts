import type { InspectTab } from '../tab.ts';

export const requests: InspectTab = {
  name: (text) => text.requests.name,
  inOpening: true,
  views: [
    {
      panels: ['operations', 'payments'],
      load: async () => (await import('./requests-view.tsx')).RequestsView,
    },
  ],
};
