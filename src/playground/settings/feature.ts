import type { Feature } from '../../ui/kit/feature.ts';

export const feature: Feature = {
  sheets: [
    {
      id: 'settings',
      formerIds: ['more'],
      overPage: true,
      preload: true,
      load: async () => (await import('./sheets.ts')).SettingsSheet,
    },
    {
      id: 'keys',
      title: { en: 'Keys', 'hi-Latn': 'Keys', hi: 'कीबोर्ड' },
      overPage: true,
      preload: true,
      load: async () => (await import('./sheets.ts')).ShortcutsSheet,
    },
    {
      id: 'manual',
      title: { en: 'Quick help', 'hi-Latn': 'Jhatpat madad', hi: 'झटपट मदद' },
      overPage: true,
      preload: true,
      load: async () => (await import('./sheets.ts')).ManualSheet,
    },
    {
      id: 'about',
      title: { en: 'About this run', 'hi-Latn': 'Is run ke baare mein', hi: 'इस रन के बारे में' },
      overPage: true,
      preload: true,
      ofOneRun: true,
      load: async () => (await import('./sheets.ts')).AboutSheet,
    },
  ],
  shortcuts: [
    {
      key: '?',
      panel: 'keys',
      description: { en: 'these keys', 'hi-Latn': 'yahi keys', hi: 'यही लिस्ट' },
    },
  ],
};
