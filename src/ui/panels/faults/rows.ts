import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  break: {
    place: 'change',
    free: true,
    label: {
      en: { title: 'Break more', means: 'Crash, pause, block one way, slow down, a storm' },
      'hi-Latn': { title: 'Aur todiye', means: 'Crash, pause, ek taraf block, dheema, toofan' },
      hi: { title: 'और तोड़िए', means: 'क्रैश, पॉज़, एक तरफ़ ब्लॉक, धीमा, तूफ़ान' },
    },
  },
} satisfies PanelMenuRows;
