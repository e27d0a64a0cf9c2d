import type { InspectTab } from '../../inspect/tab.ts';

export const incident: InspectTab = {
  name: (text) => text.incident.name,
  views: [
    {
      name: (text) => text.incident.alerts,
      panels: ['alerts'],
      load: async () => (await import('./views.tsx')).AlertsView,
    },
    {
      name: (text) => text.incident.report,
      panels: ['incident'],
      load: async () => (await import('./views.tsx')).ReportView,
    },
  ],
};
