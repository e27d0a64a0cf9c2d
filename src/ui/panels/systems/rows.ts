import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  systems: {
    place: 'destination',
    label: {
      en: { title: 'Systems', means: 'Payments, station boards and likes, each in its own mode' },
      'hi-Latn': {
        title: 'Systems',
        means: 'Payments, station boards aur likes, har ek ka apna mode',
      },
      hi: { title: 'सिस्टम', means: 'पेमेंट, स्टेशन के बोर्ड और लाइक, हर एक का अपना mode' },
    },
  },
} satisfies PanelMenuRows;
