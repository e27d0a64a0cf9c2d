import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  decisions: {
    label: { en: { title: 'Decisions' }, 'hi-Latn': { title: 'Faisle' }, hi: { title: 'फ़ैसले' } },
  },
} satisfies PanelMenuRows;
