import { count } from '../format.ts';
import type { Language } from '../../../engine/internal.ts';

interface EditFormLabels {
  readonly placeholder: string;
  readonly submitLabel: string;
  readonly emptyText: string;
}

interface ContentEditLabels {
  readonly list: EditFormLabels;
  readonly text: EditFormLabels;
  /** Heading for the value that a client last saw, which may be stale by now. */
  readonly lastSeenHeading: (name: string) => string;
  readonly removeLabel: (item: string) => string;
  /** Messages for concurrent versions of a list that have not been merged yet. */
  readonly versions: {
    readonly conflictHeading: (n: number) => string;
    readonly emptyText: string;
    readonly resolvePrompt: string;
    readonly keepAllLabel: string;
  };
}

export const CONTENT_EDIT_LABELS: Readonly<Record<Language, ContentEditLabels>> = {
  en: {
    list: { placeholder: 'What to add', submitLabel: 'Add', emptyText: 'Nothing is on the list.' },
    text: {
      placeholder: 'What to write next',
      submitLabel: 'Write',
      emptyText: 'The page is empty.',
    },
    lastSeenHeading: (name) => `What ${name} saw last`,
    removeLabel: (item) => `Take off: ${item}`,
    versions: {
      conflictHeading: (n) => `${count(n)} siblings, lists that differ:`,
      emptyText: '(empty)',
      resolvePrompt: 'You merge them: take off what should go, or keep it all.',
      keepAllLabel: 'Keep it all',
    },
  },
  'hi-Latn': {
    list: { placeholder: 'Kya jodna hai', submitLabel: 'Jodiye', emptyText: 'List khaali hai.' },
    text: {
      placeholder: 'Aage kya likhna hai',
      submitLabel: 'Likhiye',
      emptyText: 'Page khaali hai.',
    },
    lastSeenHeading: (name) => `${name} ko pichhli baar yeh dikha`,
    removeLabel: (item) => `Hataiye: ${item}`,
    versions: {
      conflictHeading: (n) => `${count(n)} siblings, yaani alag-alag lists:`,
      emptyText: '(khaali)',
      resolvePrompt: 'Merge aap kijiye: jo nahi chahiye woh hataiye, ya sab rakhiye.',
      keepAllLabel: 'Sab rakhiye',
    },
  },
  hi: {
    list: { placeholder: 'क्या जोड़ना है', submitLabel: 'जोड़िए', emptyText: 'लिस्ट ख़ाली है।' },
    text: { placeholder: 'आगे क्या लिखना है', submitLabel: 'लिखिए', emptyText: 'पेज ख़ाली है।' },
    lastSeenHeading: (name) => `${name} को पिछली बार यह दिखा`,
    removeLabel: (item) => `हटाइए: ${item}`,
    versions: {
      conflictHeading: (n) => `${count(n)} siblings, यानी अलग-अलग लिस्ट:`,
      emptyText: '(ख़ाली)',
      resolvePrompt: 'Merge आप कीजिए: जो नहीं चाहिए वह हटाइए, या सब रखिए।',
      keepAllLabel: 'सब रखिए',
    },
  },
};
