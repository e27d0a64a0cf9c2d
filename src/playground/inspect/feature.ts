import type { Feature } from '../../ui/kit/feature.ts';
import { messages } from './messages/tab.ts';
import { metrics } from './metrics/tab.ts';
import { replicas } from './replicas/tab.ts';
import { requests } from './requests/tab.ts';
import { why } from './why/tab.ts';

export const feature: Feature = {
  sheets: [
    {
      id: 'inspect',
      ofOneRun: true,
      modeless: true,
      preload: true,
      load: async () => (await import('./drawer.tsx')).InspectDrawer,
    },
  ],
  inspectTabs: [why, requests, replicas, messages, metrics],
};
