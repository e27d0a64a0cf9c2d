import type { SystemWords } from '../system.ts';

export const says: SystemWords = {
  en: {
    name: 'Mumbai',
    means: 'Five data centres, one replica in each. Two phones share a wallet.',
  },
  'hi-Latn': {
    name: 'Mumbai',
    means: 'Paanch data centres, har ek mein ek replica. Do phones, ek wallet.',
  },
  hi: { name: 'मुंबई', means: 'पाँच डेटा सेंटर, हर एक में एक replica। दो फ़ोन, एक वॉलेट।' },
};
