import type { InspectTab } from '../../../ui/kit/feature.ts';

export const messagesTab: InspectTab = {
  name: { en: 'Messages', 'hi-Latn': 'Messages', hi: 'मैसेज' },
  views: [
    {
      panels: ['feed'],
      load: async () => (await import('./log/feed-view.tsx')).EventLogView,
    },
  ],
};
