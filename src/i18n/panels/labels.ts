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
  mistakes: {
    en: {
      title: 'Injected bugs',
      means: 'Run the protocol with a bug that real teams have shipped',
    },
    'hi-Latn': {
      title: 'Injected bugs',
      means: 'Protocol ko aise bug ke saath chalaiye jo asli systems mein mila hai',
    },
    hi: {
      title: 'Injected bugs',
      means: 'प्रोटोकॉल को ऐसे बग के साथ चलाइए जो असली सिस्टम में मिला है',
    },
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
  break: {
    en: { title: 'Break more', means: 'Crash, pause, block one way, slow down, a storm' },
    'hi-Latn': { title: 'Aur todiye', means: 'Crash, pause, ek taraf block, dheema, toofan' },
    hi: { title: 'और तोड़िए', means: 'क्रैश, पॉज़, एक तरफ़ ब्लॉक, धीमा, तूफ़ान' },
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
  crowd: {
    en: {
      title: 'Service time and overload',
      means: 'Slow replicas, queues and refused requests',
    },
    'hi-Latn': {
      title: 'Service time aur overload',
      means: 'Dheeme replicas, queues aur mana hui requests',
    },
    hi: { title: 'Service time और overload', means: 'धीमे replica, queue और मना हुई रिक्वेस्ट' },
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
  open: {
    en: {
      title: 'Open a link or a file',
      means: 'A run that somebody shared, a scenario or a system',
    },
    'hi-Latn': {
      title: 'Link ya file kholiye',
      means: 'Kisi ka share kiya run, scenario ya system',
    },
    hi: { title: 'लिंक या फ़ाइल खोलिए', means: 'किसी का शेयर किया रन, सिनेरियो या सिस्टम' },
  },
  switch: {
    en: { title: 'Switch mode mid-run', means: 'From this moment on, without a replay' },
    'hi-Latn': { title: 'Beech run mein mode badaliye', means: 'Isi pal se, bina replay ke' },
    hi: { title: 'चलते रन में mode बदलिए', means: 'इसी पल से, दोबारा चलाए बिना' },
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
  elections: {
    en: { title: 'Raft elections', means: 'Election timeout and heartbeat; crash the leader' },
    'hi-Latn': {
      title: 'Raft elections',
      means: 'Election timeout aur heartbeat; leader ka crash',
    },
    hi: { title: 'Raft के चुनाव', means: 'Election timeout और heartbeat; leader का crash' },
  },
  tunable: {
    en: {
      title: 'Quorum settings',
      means: 'N, R and W; read repair, hinted handoff, timeouts',
    },
    'hi-Latn': {
      title: 'Quorum settings',
      means: 'N, R aur W; read repair, hinted handoff, timeouts',
    },
    hi: {
      title: 'Quorum settings',
      means: 'N, R और W; read repair, hinted handoff, timeout',
    },
  },
} satisfies Record<string, Record<Language, PanelLabel>>;

export function panelLabel(panel: string, language: Language): PanelLabel {
  return PANEL_LABELS[panel as keyof typeof PANEL_LABELS][language];
}
