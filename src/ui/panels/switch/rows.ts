import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  switch: {
    place: 'change',
    free: true,
    label: {
      en: { title: 'Switch mode mid-run', means: 'From this moment on, without a replay' },
      'hi-Latn': { title: 'Beech run mein mode badaliye', means: 'Isi pal se, bina replay ke' },
      hi: { title: 'चलते रन में mode बदलिए', means: 'इसी पल से, दोबारा चलाए बिना' },
    },
  },
} satisfies PanelMenuRows;
