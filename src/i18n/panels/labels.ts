/** The labels of the buttons that open panels, by panel id. The text is short, so all languages load together. */
import type { Language } from '../load.ts';

export interface PanelLabel {
  readonly title: string;
  readonly means?: string;
  /** The description in the keyboard shortcut list. Defaults to `title`. */
  readonly key?: string;
}

export const PANEL_LABELS = {
  about: {
    en: { title: 'About this run' },
    'hi-Latn': { title: 'Is run ke baare mein' },
    hi: { title: 'इस रन के बारे में' },
  },
  decisions: { en: { title: 'Decisions' }, 'hi-Latn': { title: 'Faisle' }, hi: { title: 'फ़ैसले' } },
  editor: {
    en: {
      title: 'Build a topology',
      key: 'your own system',
      means: 'Your places, cables, machines, phones and faults',
    },
    'hi-Latn': {
      title: 'Topology banaiye',
      key: 'apna system',
      means: 'Aapki jagahein, cables, machines, phones aur gadbadiyan',
    },
    hi: {
      title: 'Topology बनाइए',
      key: 'Topology बनाइए',
      means: 'आपकी जगहें, केबल, मशीनें, फ़ोन और गड़बड़ियाँ',
    },
  },
  grid: {
    en: { title: 'Compare all' },
    'hi-Latn': { title: 'Sabki tulna' },
    hi: { title: 'सबकी तुलना' },
  },
  manual: {
    en: { title: 'Manual' },
    'hi-Latn': { title: 'Manual' },
    hi: { title: 'मैनुअल' },
  },
  keys: {
    en: { title: 'Keys', key: 'these keys' },
    'hi-Latn': { title: 'Keys', key: 'yahi keys' },
    hi: { title: 'कीबोर्ड', key: 'यही लिस्ट' },
  },
  model: {
    en: {
      title: 'Model and limits',
      means: 'Protocol, sources, timeouts, and what is left out',
    },
    'hi-Latn': {
      title: 'Model aur uski limits',
      means: 'Protocol, source, timeouts, aur kya chhoda gaya',
    },
    hi: { title: 'मॉडल और उसकी सीमाएँ', means: 'प्रोटोकॉल, स्रोत, टाइम-आउट, और क्या छोड़ा गया' },
  },
  time: {
    en: {
      title: 'Timeline',
      key: 'the timeline',
      means: 'Go back and forth, step from event to event, and open the branches you left',
    },
    'hi-Latn': {
      title: 'Timeline',
      key: 'timeline',
      means: 'Aage-peeche jaiye, ek event se doosre par, aur chhodi hui branches phir kholiye',
    },
    hi: {
      title: 'टाइमलाइन',
      key: 'टाइमलाइन',
      means: 'आगे-पीछे जाइए, एक इवेंट से दूसरे पर, और छोड़ी हुई branch फिर खोलिए',
    },
  },
} satisfies Record<string, Record<Language, PanelLabel>>;

export function panelLabel(panel: string, language: Language): PanelLabel {
  return PANEL_LABELS[panel as keyof typeof PANEL_LABELS][language];
}
