import type { Language } from '../../engine/internal.ts';
import { upperFirst } from './record.ts';

interface FocusLabels {
  readonly label: string;
  /** Captions that say whether a panel covers only the displayed key (`about`) or the whole system (`all`). */
  readonly about: (name: string) => string;
  readonly all: string;
  /** A heading such as "Mode for seats". Shown only if the services run in different modes. */
  readonly rule: (things: string) => string;
  readonly things: Readonly<Record<string, string>>;
  readonly names: Readonly<Record<string, string>>;
}

export const FOCUS_LABELS: Readonly<Record<Language, FocusLabels>> = {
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
      pieces: 'Pieces',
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
      pieces: 'Pieces',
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
      pieces: 'पीस',
      list: 'ख़रीदारी',
      page: 'पेज',
      wallet: 'वॉलेट',
      'cards:family': 'कार्ड',
      'neft:family': 'NEFT',
    },
  },
};
