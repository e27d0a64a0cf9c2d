import type { InspectTab } from '../tab.ts';

export const replicas: InspectTab = {
  name: (text) => text.replicas.name,
  views: [
    { panels: ['inspector'], load: async () => (await import('./replicas-view.tsx')).ReplicasView },
  ],
};
