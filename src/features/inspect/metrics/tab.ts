import type { InspectTab } from '../tab.ts';

export const metrics: InspectTab = {
  name: (text) => text.metrics.name,
  views: [
    {
      panels: ['measures', 'series'],
      load: async () => (await import('./metrics-view.tsx')).MetricsView,
    },
  ],
};
