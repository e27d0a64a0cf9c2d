import type { ModeLabelTable } from './record.ts';

export const raftNames = {
  cp: {
    en: {
      plainName: 'Never wrong',
      technicalName: 'CP',
      protocolName: 'Raft',
      choiceLabel: 'CP (Raft)',
    },
    'hi-Latn': {
      plainName: 'Kabhi galat nahi',
      technicalName: 'CP',
      protocolName: 'Raft',
      choiceLabel: 'CP (Raft)',
    },
    hi: {
      plainName: 'कभी ग़लत नहीं',
      technicalName: 'CP',
      protocolName: 'Raft',
      choiceLabel: 'CP (Raft)',
    },
  },
} satisfies ModeLabelTable;
