import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  editor: {
    place: 'change',
    label: {
      en: {
        title: 'Own system',
        key: 'your own system',
        means: 'Your places, cables, machines, phones and faults',
      },
      'hi-Latn': {
        title: 'Apna system',
        key: 'apna system',
        means: 'Aapki jagahein, cables, machines, phones aur gadbadiyan',
      },
      hi: { title: 'अपना सिस्टम', key: 'अपना सिस्टम', means: 'आपकी जगहें, केबल, मशीनें, फ़ोन और गड़बड़ियाँ' },
    },
  },
} satisfies PanelMenuRows;
