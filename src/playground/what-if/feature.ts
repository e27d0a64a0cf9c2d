import type { Feature } from '../../ui/kit/feature.ts';
import { BugBannerSlot } from './bug-banner/slot.tsx';
import { SafeguardSlot } from './safeguards/slot.tsx';

export const feature: Feature = {
  sheets: [
    {
      id: 'tunable',
      tabIds: [
        'r-and-w',
        'replicas',
        'safeguards',
        'elections',
        'crowd',
        'switch',
        'mistakes',
        'model',
        'sliders',
      ],
      ofOneRun: true,
      modeless: true,
      load: async () => (await import('./sheet.tsx')).WhatIfPanel,
    },
  ],
  slots: { aboveHeader: BugBannerSlot, captionEnd: SafeguardSlot },
};
