import type { ModeLabelTable } from './record.ts';

export const dynamoNames = {
  ap: {
    en: {
      plainName: 'Always answers',
      technicalName: 'AP',
      protocolName: 'Dynamo-style',
      choiceLabel: 'AP (Dynamo)',
    },
    'hi-Latn': {
      plainName: 'Hamesha jawab',
      technicalName: 'AP',
      protocolName: 'Dynamo-style',
      choiceLabel: 'AP (Dynamo)',
    },
    hi: {
      plainName: 'हमेशा जवाब',
      technicalName: 'AP',
      protocolName: 'Dynamo-style',
      choiceLabel: 'AP (Dynamo)',
    },
  },
  tunable: {
    en: {
      plainName: 'You choose R and W',
      technicalName: 'Tunable',
      protocolName: 'Dynamo-style',
      choiceLabel: 'Tunable (Dynamo)',
    },
    'hi-Latn': {
      plainName: 'R, W chuniye',
      technicalName: 'Tunable',
      protocolName: 'Dynamo-style',
      choiceLabel: 'Tunable (Dynamo)',
    },
    hi: {
      plainName: 'R और W आप चुनिए',
      technicalName: 'Tunable',
      protocolName: 'Dynamo-style',
      choiceLabel: 'Tunable (Dynamo)',
    },
  },
} satisfies ModeLabelTable;
