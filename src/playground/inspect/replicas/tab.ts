import type { InspectTab } from '../../../ui/kit/feature.ts';

export const replicasTab: InspectTab = {
  name: { en: 'Replicas', 'hi-Latn': 'Replicas', hi: 'Replicas' },
  views: [
    { panels: ['inspector'], load: async () => (await import('./replicas-view.tsx')).ReplicasView },
  ],
};
