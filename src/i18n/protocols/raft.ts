import type { ModeLabelTable } from './record.ts';

export const raftNames = {
  cp: {
    en: {
      name: 'Right, or refuse',
      term: 'CP',
      system: 'Raft',
      choice: 'CP (Raft)',
    },
    'hi-Latn': {
      name: 'Sahi jawab, warna mana',
      term: 'CP',
      system: 'Raft',
      choice: 'CP (Raft)',
    },
    hi: {
      name: 'सही जवाब, वरना मना',
      term: 'CP',
      system: 'Raft',
      choice: 'CP (Raft)',
    },
  },
} satisfies ModeLabelTable;
