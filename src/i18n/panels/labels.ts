/** The labels of the buttons that open panels, by panel id. The text is short, so all languages load together. */
import type { Language } from '../load.ts';

export interface PanelLabel {
  readonly title: string;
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
    en: { title: 'Build a topology', key: 'build a topology' },
    'hi-Latn': { title: 'Topology banaiye', key: 'topology banaiye' },
    hi: { title: 'Topology बनाइए', key: 'Topology बनाइए' },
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
    en: { title: 'Model and limits' },
    'hi-Latn': { title: 'Model aur uski limits' },
    hi: { title: 'मॉडल और उसकी सीमाएँ' },
  },
  time: {
    en: { title: 'Timeline', key: 'the timeline' },
    'hi-Latn': { title: 'Timeline', key: 'timeline' },
    hi: { title: 'टाइमलाइन', key: 'टाइमलाइन' },
  },
} satisfies Record<string, Record<Language, PanelLabel>>;

export function panelLabel(panel: string, language: Language): PanelLabel {
  return PANEL_LABELS[panel as keyof typeof PANEL_LABELS][language];
}
