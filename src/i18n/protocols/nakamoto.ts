import type { ModeLabelTable } from './record.ts';

const NAMES = { term: 'Longest chain', system: 'Nakamoto', choice: 'Longest chain (Nakamoto)' };

export const nakamotoNames = {
  'longest-chain': {
    en: { name: 'The longer fork wins', ...NAMES },
    'hi-Latn': { name: 'Lamba fork jeetta hai', ...NAMES },
    hi: { name: 'लंबा fork जीतता है', ...NAMES },
  },
} satisfies ModeLabelTable;
