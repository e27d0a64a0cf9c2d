import type { SystemWords } from '../system.ts';

export const says: SystemWords = {
  en: {
    name: 'India: Delhi is cut off',
    means:
      'Twelve customers whose wallets are used from every city. A network partition cuts Delhi off from 10 s to 30 s.',
  },
  'hi-Latn': {
    name: 'India: Delhi baaki se alag',
    means:
      'Baarah customers, jinke wallets har sheher se chalte hain. 10 s se 30 s tak network partition Delhi ko alag kar deta hai.',
  },
  hi: {
    name: 'भारत: दिल्ली बाक़ी से अलग',
    means:
      'बारह ग्राहक, जिनके वॉलेट हर शहर से चलते हैं। 10 s से 30 s तक network partition दिल्ली को अलग कर देता है।',
  },
};
