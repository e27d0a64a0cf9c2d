import type { Feature } from '../ui/kit/feature.ts';
import { MapChoiceSlot } from './map-switch-place.tsx';

export const feature: Feature = {
  sheets: [
    {
      id: 'speed',
      preload: true,
      load: async () => (await import('./speed/speed.tsx')).SpeedPanel,
    },
  ],
  slots: { mapOverlay: MapChoiceSlot },
};
