import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  time: {
    free: true,
    label: {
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
  },
} satisfies PanelMenuRows;
