import type { Language } from '../../../engine/internal.ts';
import { upperFirst } from './record.ts';

interface FocusLabels {
  readonly label: string;
  /** Captions that say whether a panel covers only the displayed key (`keyCaption`) or the whole system (`systemCaption`). */
  readonly keyCaption: (name: string) => string;
  readonly systemCaption: string;
  /** A heading such as "Mode for seats". Shown only if the services run in different modes. */
  readonly modeHeading: (things: string) => string;
  readonly keyNouns: Readonly<Record<string, string>>;
  readonly keyNames: Readonly<Record<string, string>>;
}

/** For each language, the labels that say which service and key the page displays. */
export const FOCUS_LABELS: Readonly<Record<Language, FocusLabels>> = {
  en: {
    label: 'What replicas and phones show',
    keyCaption: (name) => `Only about: ${name}`,
    systemCaption: 'All services together.',
    modeHeading: (things) => `Mode for ${things}`,
    keyNouns: { likes: 'likes', seats: 'seats', list: 'list', page: 'page' },
    keyNames: {
      expected: 'Next train',
      platform: 'Platform',
      score: 'Score',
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
    keyCaption: (name) => `Sirf iske baare mein: ${name}`,
    systemCaption: 'Sab services milakar.',
    modeHeading: (things) => `${upperFirst(things)} ka mode`,
    keyNouns: { likes: 'likes', seats: 'seats', list: 'list', page: 'page' },
    keyNames: {
      expected: 'Agli train',
      platform: 'Platform',
      score: 'Score',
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
    keyCaption: (name) => `सिर्फ़ इसके बारे में: ${name}`,
    systemCaption: 'सब सर्विस मिलाकर।',
    modeHeading: (things) => `${things} का mode`,
    keyNouns: { likes: 'लाइक', seats: 'सीटों', list: 'लिस्ट', page: 'पेज' },
    keyNames: {
      expected: 'अगली ट्रेन',
      platform: 'प्लेटफ़ॉर्म',
      score: 'स्कोर',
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
