import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  measures: {
    place: 'look',
    free: true,
    label: {
      en: {
        title: 'Metrics',
        means: 'Latency, stale reads, lost writes, messages',
      },
      'hi-Latn': {
        title: 'Metrics',
        means: 'Latency, stale reads, lost writes aur messages',
      },
      hi: { title: 'Metrics', means: 'Latency, stale reads, lost writes और मैसेज' },
    },
  },
} satisfies PanelMenuRows;
