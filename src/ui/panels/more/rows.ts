import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  open: {
    place: 'change',
    label: {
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
  },
} satisfies PanelMenuRows;
