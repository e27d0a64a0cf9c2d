import type { ModeLabelTable } from './record.ts';

export const dynamoNames = {
  ap: {
    en: {
      name: 'Always answer',
      term: 'AP',
      system: 'Dynamo-style',
      choice: 'AP (Dynamo)',
    },
    'hi-Latn': {
      name: 'Jawab zaroor',
      term: 'AP',
      system: 'Dynamo-style',
      choice: 'AP (Dynamo)',
    },
    hi: {
      name: 'जवाब ज़रूर',
      term: 'AP',
      system: 'Dynamo-style',
      choice: 'AP (Dynamo)',
    },
  },
  tunable: {
    en: {
      name: 'You choose R and W',
      term: 'Tunable',
      system: 'Dynamo-style',
      choice: 'Tunable (Dynamo)',
    },
    'hi-Latn': {
      name: 'R, W chuniye',
      term: 'Tunable',
      system: 'Dynamo-style',
      choice: 'Tunable (Dynamo)',
    },
    hi: {
      name: 'R और W आप चुनिए',
      term: 'Tunable',
      system: 'Dynamo-style',
      choice: 'Tunable (Dynamo)',
    },
  },
} satisfies ModeLabelTable;
