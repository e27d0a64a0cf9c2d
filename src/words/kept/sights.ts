/** What of a system can be looked at, by the names of its keys. */
import type { WordsLanguage } from '../language.ts';
import { upperFirst } from './record.ts';

interface Sights {
  readonly label: string;
  /** On panels that count and tell: what of it they are about, and what in them is about everything. */
  readonly about: (name: string) => string;
  readonly all: string;
  /** Beside the mode, where each service has its own: what this one keeps. */
  readonly rule: (things: string) => string;
  readonly things: Readonly<Record<string, string>>;
  readonly names: Readonly<Record<string, string>>;
}

export const SIGHTS: Readonly<Record<WordsLanguage, Sights>> = {
  en: {
    label: 'What replicas and phones show',
    about: (name) => `Only about: ${name}`,
    all: 'All services together.',
    rule: (things) => `Mode for ${things}`,
    things: { likes: 'likes', seats: 'seats', list: 'list', page: 'page' },
    names: {
      expected: 'Next train',
      platform: 'Platform',
      likes: 'Likes',
      seats: 'Seats',
      list: 'Shopping list',
      page: 'Page',
      wallet: 'Wallet',
      'cards:family': 'Card',
      'neft:family': 'NEFT',
    },
  },
  'hi-Latn': {
    label: 'Replicas aur phones par kya dikhe',
    about: (name) => `Sirf iske baare mein: ${name}`,
    all: 'Sab services milakar.',
    rule: (things) => `${upperFirst(things)} ka mode`,
    things: { likes: 'likes', seats: 'seats', list: 'list', page: 'page' },
    names: {
      expected: 'Agli train',
      platform: 'Platform',
      likes: 'Likes',
      seats: 'Seats',
      list: 'Shopping list',
      page: 'Page',
      wallet: 'Wallet',
      'cards:family': 'Card',
      'neft:family': 'NEFT',
    },
  },
  hi: {
    label: 'Replica और फ़ोन पर क्या दिखे',
    about: (name) => `सिर्फ़ इसके बारे में: ${name}`,
    all: 'सब सर्विस मिलाकर।',
    rule: (things) => `${things} का mode`,
    things: { likes: 'लाइक', seats: 'सीटों', list: 'लिस्ट', page: 'पेज' },
    names: {
      expected: 'अगली ट्रेन',
      platform: 'प्लेटफ़ॉर्म',
      likes: 'लाइक',
      seats: 'सीटें',
      list: 'ख़रीदारी',
      page: 'पेज',
      wallet: 'वॉलेट',
      'cards:family': 'कार्ड',
      'neft:family': 'NEFT',
    },
  },
};
