import type { ModeLabelTable } from './record.ts';

const NAMES = { term: 'BFT', system: 'Tendermint', choice: 'BFT (Tendermint)' };

export const tendermintNames = {
  bft: {
    en: { name: 'More than two thirds must vote', ...NAMES },
    'hi-Latn': { name: 'Do-tihai se zyada votes chahiye', ...NAMES },
    hi: { name: 'दो-तिहाई से ज़्यादा वोट चाहिए', ...NAMES },
  },
} satisfies ModeLabelTable;
