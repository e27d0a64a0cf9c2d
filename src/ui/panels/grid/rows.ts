import type { Rows } from '../record.ts';

export const rows = {
  grid: {
    label: {
      en: { title: 'Compare all' },
      'hi-Latn': { title: 'Sabki tulna' },
      hi: { title: 'सबकी तुलना' },
    },
  },
} satisfies Rows;
