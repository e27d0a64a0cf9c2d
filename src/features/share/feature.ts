import type { Feature } from '../../kit/feature.ts';

export const feature: Feature = {
  sheets: [
    {
      id: 'share',
      overPage: true,
      preload: true,
      load: async () => (await import('./share.tsx')).SharePanel,
    },
  ],
};
