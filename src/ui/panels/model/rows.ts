import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  model: {
    place: 'test',
    label: {
      en: {
        title: 'Model and limits',
        means: 'Protocol, sources, timeouts, and what is left out',
      },
      'hi-Latn': {
        title: 'Model aur uski limits',
        means: 'Protocol, source, timeouts, aur kya chhoda gaya',
      },
      hi: { title: 'मॉडल और उसकी सीमाएँ', means: 'प्रोटोकॉल, स्रोत, टाइम-आउट, और क्या छोड़ा गया' },
    },
  },
} satisfies PanelMenuRows;
