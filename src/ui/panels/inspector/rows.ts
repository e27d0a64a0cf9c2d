import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  inspector: {
    place: 'look',
    free: true,
    open: ({ store, actions }) => {
      const { inspected, slice, scenario } = store.getState();
      const host = inspected ?? slice.leader ?? scenario.hosts[0]?.id;
      if (host !== undefined) actions.inspect(host);
    },
    label: {
      en: {
        title: 'Replica inspector',
        means: 'A replica’s log, versions and hints, as they are now',
      },
      'hi-Latn': {
        title: 'Replica inspector',
        means: 'Kisi replica ka Raft log, versions aur hints, jaise abhi hain',
      },
      hi: { title: 'Replica inspector', means: 'किसी replica का log, वर्ज़न और hints, जैसे अभी हैं' },
    },
  },
} satisfies PanelMenuRows;
