import type { Feature } from '../../ui/kit/feature.ts';
import { SharedLinkSlot, PlayStoryButtonSlot } from './shared-link/slot.tsx';

export const feature: Feature = {
  sheets: [
    {
      id: 'share',
      overPage: true,
      preload: true,
      load: async () => (await import('./share.tsx')).SharePanel,
    },
  ],
  slots: { belowHeader: SharedLinkSlot, barMenu: PlayStoryButtonSlot },
};
