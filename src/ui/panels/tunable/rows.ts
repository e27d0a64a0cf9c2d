import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  tunable: {
    place: 'change',
    label: {
      en: {
        title: 'Quorum settings',
        means: 'N, R and W; read repair, hinted handoff, timeouts',
      },
      'hi-Latn': {
        title: 'Quorum settings',
        means: 'N, R aur W; read repair, hinted handoff, timeouts',
      },
      hi: {
        title: 'Quorum settings',
        means: 'N, R और W; read repair, hinted handoff, timeout',
      },
    },
  },
} satisfies PanelMenuRows;
