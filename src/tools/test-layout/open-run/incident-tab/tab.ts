import type { InspectTab } from '../../../../ui/kit/feature.ts';

export const incidentTab: InspectTab = {
  name: { en: 'Incident', 'hi-Latn': 'Incident', hi: 'घटना' },
  views: [
    {
      name: { en: 'Alerts', 'hi-Latn': 'Alerts', hi: 'अलर्ट' },
      panels: ['alerts'],
      load: async () => (await import('./views.tsx')).AlertsView,
    },
    {
      name: { en: 'Report', 'hi-Latn': 'Report', hi: 'रिपोर्ट' },
      panels: ['incident'],
      load: async () => (await import('./views.tsx')).ReportView,
    },
  ],
};
