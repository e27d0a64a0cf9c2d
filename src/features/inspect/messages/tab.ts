import type { InspectTab } from '../../../kit/feature.ts';

export const messages: InspectTab = {
  name: { en: 'Messages', 'hi-Latn': 'Messages', hi: 'मैसेज' },
  views: [
    {
      name: { en: 'Event log', 'hi-Latn': 'Event log', hi: 'Event log' },
      panels: ['feed'],
      load: async () => (await import('./log/feed-view.tsx')).LogView,
    },
    {
      name: { en: 'Space-time diagram', 'hi-Latn': 'Space-time diagram', hi: 'Space-time diagram' },
      panels: ['space-time'],
      // The diagram follows the playhead again, in case it last showed a violation.
      onChoose: ({ app }) =>
        void import('./space-time/diagram-store.ts').then(
          ({ focusDiagramOn }) => focusDiagramOn(app, null),
          app.actions.reportPanelLoadFailure,
        ),
      load: async () => (await import('./space-time/space-time-view.tsx')).SpaceTimeView,
    },
  ],
};
