import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  glossary: {
    label: {
      en: { title: 'Glossary', means: 'What each term means, and a run that shows it' },
      'hi-Latn': { title: 'Glossary', means: 'Technical shabdon ka matlab, run ke saath' },
      hi: { title: 'शब्दावली', means: 'तकनीकी शब्दों का मतलब, रन के साथ' },
    },
  },
} satisfies PanelMenuRows;
