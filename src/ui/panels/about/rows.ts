import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  about: {
    place: 'page',
    label: {
      en: { title: 'About this run' },
      'hi-Latn': { title: 'Is run ke baare mein' },
      hi: { title: 'इस रन के बारे में' },
    },
  },
} satisfies PanelMenuRows;
