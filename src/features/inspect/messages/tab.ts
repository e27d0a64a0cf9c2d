import { focusDiagramOn } from './space-time/diagram-store.ts';
import type { InspectTab } from '../tab.ts';

export const messages: InspectTab = {
  name: (text) => text.messages.name,
  views: [
    {
      name: (text) => text.messages.log,
      panels: ['feed'],
      load: async () => (await import('./log/feed-view.tsx')).LogView,
    },
    {
      name: (text) => text.messages.diagram,
      panels: ['space-time'],
      // The diagram follows the playhead again, in case it last showed a violation.
      onChoose: ({ app }) => focusDiagramOn(app, null),
      load: async () => (await import('./space-time/space-time-view.tsx')).SpaceTimeView,
    },
  ],
};
