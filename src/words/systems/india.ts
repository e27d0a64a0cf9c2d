import type { SystemWords } from '../system.ts';

export const says: SystemWords = {
  en: {
    name: 'India',
    means:
      'Mumbai, Delhi and Bengaluru with three replicas each. A phone in every city and one in Indore.',
  },
  'hi-Latn': {
    name: 'India',
    means:
      'Mumbai, Delhi aur Bengaluru mein teen-teen replicas. Har sheher mein ek phone, ek Indore mein.',
  },
  hi: { name: 'भारत', means: 'मुंबई, दिल्ली और बेंगलुरु में तीन-तीन replica। हर शहर में एक फ़ोन, एक इंदौर में।' },
};
