import type { Feature } from '../../kit/feature.ts';

export const feature: Feature = {
  sheets: [
    {
      id: 'speed',
      preload: true,
      load: async () => (await import('./speed/speed.tsx')).SpeedPanel,
    },
  ],
};
