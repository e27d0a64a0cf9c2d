import type { SystemWords } from '../system.ts';

export const says: SystemWords = {
  en: {
    name: 'Mumbai: South Mumbai is cut off',
    means:
      'Ten customers share five wallets. A network partition cuts South Mumbai off from 10 s to 30 s.',
  },
  'hi-Latn': {
    name: 'Mumbai: South Mumbai baaki se alag',
    means:
      'Das customers, paanch wallets. 10 s se 30 s tak network partition South Mumbai ko alag kar deta hai.',
  },
  hi: {
    name: 'मुंबई: साउथ मुंबई बाक़ी से अलग',
    means: 'दस ग्राहक, पाँच वॉलेट। 10 s से 30 s तक network partition साउथ मुंबई को अलग कर देता है।',
  },
};
