import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  mistakes: {
    place: 'change',
    free: true,
    label: {
      en: {
        title: 'Injected bugs',
        means: 'Run the protocol with a bug that real teams have shipped',
      },
      'hi-Latn': {
        title: 'Injected bugs',
        means: 'Protocol ko aise bug ke saath chalaiye jo asli systems mein mila hai',
      },
      hi: {
        title: 'Injected bugs',
        means: 'प्रोटोकॉल को ऐसे बग के साथ चलाइए जो असली सिस्टम में मिला है',
      },
    },
  },
} satisfies PanelMenuRows;
