import { count } from '../format.ts';
import type { Language } from '../../engine/internal.ts';

interface Sheet {
  /** `field` is the input's placeholder, and `send` is the label of its submit button. */
  readonly field: string;
  readonly send: string;
  readonly nothing: string;
}

interface OwnActs {
  readonly list: Sheet;
  readonly text: Sheet;
  /** Heading for the value that a client last saw, which may be stale by now. */
  readonly shown: (name: string) => string;
  readonly takeOff: (item: string) => string;
  /** Messages for concurrent versions of a list that have not been merged yet. */
  readonly versions: {
    readonly differ: (n: number) => string;
    readonly empty: string;
    readonly decide: string;
    readonly keepAll: string;
  };
}

export const OWN_ACTS: Readonly<Record<Language, OwnActs>> = {
  en: {
    list: { field: 'What to add', send: 'Add', nothing: 'Nothing is on the list.' },
    text: { field: 'What to write next', send: 'Write', nothing: 'The page is empty.' },
    shown: (name) => `What ${name} saw last`,
    takeOff: (item) => `Take off: ${item}`,
    versions: {
      differ: (n) => `${count(n)} siblings, lists that differ:`,
      empty: '(empty)',
      decide: 'You merge them: take off what should go, or keep it all.',
      keepAll: 'Keep it all',
    },
  },
  'hi-Latn': {
    list: { field: 'Kya jodna hai', send: 'Jodiye', nothing: 'List khaali hai.' },
    text: { field: 'Aage kya likhna hai', send: 'Likhiye', nothing: 'Page khaali hai.' },
    shown: (name) => `${name} ko pichhli baar yeh dikha`,
    takeOff: (item) => `Hataiye: ${item}`,
    versions: {
      differ: (n) => `${count(n)} siblings, yaani alag-alag lists:`,
      empty: '(khaali)',
      decide: 'Merge aap kijiye: jo nahi chahiye woh hataiye, ya sab rakhiye.',
      keepAll: 'Sab rakhiye',
    },
  },
  hi: {
    list: { field: 'क्या जोड़ना है', send: 'जोड़िए', nothing: 'लिस्ट ख़ाली है।' },
    text: { field: 'आगे क्या लिखना है', send: 'लिखिए', nothing: 'पेज ख़ाली है।' },
    shown: (name) => `${name} को पिछली बार यह दिखा`,
    takeOff: (item) => `हटाइए: ${item}`,
    versions: {
      differ: (n) => `${count(n)} siblings, यानी अलग-अलग लिस्ट:`,
      empty: '(ख़ाली)',
      decide: 'मर्ज आप कीजिए: जो नहीं चाहिए वह हटाइए, या सब रखिए।',
      keepAll: 'सब रखिए',
    },
  },
};
