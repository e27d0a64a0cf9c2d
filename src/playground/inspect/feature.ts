import type { Feature } from '../../ui/kit/feature.ts';
import { messagesTab } from './messages/tab.ts';
import { metricsTab } from './metrics/tab.ts';
import { replicasTab } from './replicas/tab.ts';
import { requestsTab } from './requests/tab.ts';
import { whyTab } from './why/tab.ts';

export const feature: Feature = {
  sheets: [
    {
      id: 'inspect',
      ofOneRun: true,
      modeless: true,
      preload: 'unmetered',
      firstParts: async () => (await import('./drawer.tsx')).DEFAULT_VIEW_LOADERS,
      load: async () => (await import('./drawer.tsx')).InspectDrawer,
    },
  ],
  inspectTabs: [whyTab, requestsTab, replicasTab, messagesTab, metricsTab],
};
