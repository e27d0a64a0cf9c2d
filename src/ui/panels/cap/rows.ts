import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  cap: {
    place: 'look',
    label: {
      en: { title: 'What C, A and P mean', means: 'Each with what this run shows of it' },
      'hi-Latn': { title: 'C, A aur P ka matlab', means: 'Har ek, is run ki misaal ke saath' },
      hi: { title: 'C, A और P का मतलब', means: 'हर एक, इस रन की मिसाल के साथ' },
    },
  },
} satisfies PanelMenuRows;
