import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  feed: {
    place: 'look',
    free: true,
    label: {
      en: {
        title: 'Event log',
        means: 'Every vote, write, answer and fault; also as a space-time diagram',
      },
      'hi-Latn': {
        title: 'Event log',
        means: 'Har vote, write, jawab aur fault; space-time diagram mein bhi',
      },
      hi: {
        title: 'Event log',
        means: 'हर वोट, write, जवाब और गड़बड़ी; space-time diagram में भी',
      },
    },
  },
} satisfies PanelMenuRows;
