import type { Feature } from '../../ui/kit/feature.ts';

export const feature: Feature = {
  sheets: [
    {
      id: 'time',
      modeless: true,
      load: async () => (await import('./time-panel.tsx')).TimelinePanel,
    },
  ],
  shortcuts: [
    {
      key: 't',
      panel: 'time',
      description: { en: 'the timeline', 'hi-Latn': 'timeline', hi: 'टाइमलाइन' },
    },
  ],
};
