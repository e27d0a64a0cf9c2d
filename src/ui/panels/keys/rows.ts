import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  keys: {
    place: 'page',
    label: {
      en: { title: 'Keys', key: 'these keys' },
      'hi-Latn': { title: 'Keys', key: 'yahi keys' },
      hi: { title: 'कीबोर्ड', key: 'यही लिस्ट' },
    },
  },
} satisfies PanelMenuRows;
