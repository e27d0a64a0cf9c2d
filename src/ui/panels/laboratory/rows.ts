import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  laboratory: {
    place: 'test',
    label: {
      en: { title: 'Laboratory', means: 'Published numbers, measured again here while you watch' },
      'hi-Latn': {
        title: 'Laboratory',
        means: 'Research papers ke numbers, yahin aapke saamne phir se naape gaye',
      },
      hi: { title: 'लैब', means: 'रिसर्च पेपर के नंबर, यहीं आपके सामने फिर से नापे गए' },
    },
  },
} satisfies PanelMenuRows;
