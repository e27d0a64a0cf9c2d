import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  why: {
    place: 'look',
    label: {
      en: { title: 'See why', means: 'The evidence behind the verdict' },
      'hi-Latn': { title: 'Kyun?', means: 'Faisle ke peeche ke saboot' },
      hi: { title: 'क्यों?', means: 'फ़ैसले के पीछे के सबूत' },
    },
  },
} satisfies PanelMenuRows;
