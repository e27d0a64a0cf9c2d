import type { InspectTab } from '../../../ui/kit/feature.ts';

export const metricsTab: InspectTab = {
  name: { en: 'Metrics', 'hi-Latn': 'Metrics', hi: 'Metrics' },
  views: [
    {
      panels: ['measures', 'series'],
      load: async () => (await import('./metrics-view.tsx')).MetricsView,
    },
  ],
};
