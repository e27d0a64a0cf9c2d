import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  learn: {
    place: 'destination',
    label: {
      en: { title: 'Learn', means: 'Short lessons: see it, bet on it, do it yourself' },
      'hi-Latn': {
        title: 'Seekhiye',
        means: 'Chhote lessons: dekhiye, andaaza lagaiye, khud kijiye',
      },
      hi: { title: 'सीखिए', means: 'छोटे पाठ: देखिए, अंदाज़ा लगाइए, ख़ुद कीजिए' },
    },
  },
  maker: {
    free: true,
    label: {
      en: { title: 'Ask something with it', means: 'A bet or a task on this run, as a link' },
      'hi-Latn': {
        title: 'Iske saath sawaal poochiye',
        means: 'Is run par sawaal ya task, link ke roop mein',
      },
      hi: { title: 'इसके साथ सवाल पूछिए', means: 'इस रन पर सवाल या काम, लिंक के रूप में' },
    },
  },
} satisfies PanelMenuRows;
