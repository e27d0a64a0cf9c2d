import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  'space-time': {
    free: true,
    label: {
      en: {
        title: 'Space-time diagram',
        means: 'Every message as a line between replicas, with its cause',
      },
      'hi-Latn': {
        title: 'Space-time diagram',
        means: 'Replicas ke beech har message ki ek line, uski wajah ke saath',
      },
      hi: { title: 'Space-time diagram', means: 'Replica के बीच हर मैसेज की एक लाइन, उसकी वजह के साथ' },
    },
  },
} satisfies PanelMenuRows;
