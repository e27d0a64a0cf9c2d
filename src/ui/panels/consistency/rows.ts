import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  histories: {
    place: 'test',
    label: {
      en: {
        title: 'Check a history',
        means: 'A file of what a system’s clients were told, or this run as one',
      },
      'hi-Latn': {
        title: 'History jaanchiye',
        means: 'Kisi system ke jawabon ki file, ya yahi run',
      },
      hi: {
        title: 'हिस्ट्री जाँचिए',
        means: 'किसी सिस्टम के जवाबों की फ़ाइल, या यही रन',
      },
    },
  },

  ladder: {
    place: 'look',
    label: {
      en: {
        title: 'Consistency models',
        means: 'Which hold in this run, from linearizable to eventual',
      },
      'hi-Latn': {
        title: 'Consistency models',
        means: 'Is run mein kaun-se nibhe, linearizable se eventual tak',
      },
      hi: { title: 'Consistency models', means: 'इस रन में कौन-से निभे, linearizable से eventual तक' },
    },
  },
} satisfies PanelMenuRows;
