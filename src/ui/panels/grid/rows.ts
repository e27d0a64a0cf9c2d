import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  grid: {
    label: {
      en: { title: 'Compare all' },
      'hi-Latn': { title: 'Sabki tulna' },
      hi: { title: 'सबकी तुलना' },
    },
  },
} satisfies PanelMenuRows;
