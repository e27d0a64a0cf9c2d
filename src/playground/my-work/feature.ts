import type { Feature } from '../../ui/kit/feature.ts';
import { lazyComponent } from '../../ui/kit/slot.tsx';
import { listenForFileDrops } from './file-drop-listener.ts';
import { requestPersistenceOnFirstSave } from './persist.ts';

export const feature: Feature = {
  pages: [
    {
      id: 'work',
      address: 'work',
      parent: 'tools',
      title: { en: 'My work', 'hi-Latn': 'Mera kaam', hi: 'मेरा काम' },
      hint: {
        en: 'Your runs, topologies and demos; open a file',
        'hi-Latn': 'Aapke runs, topologies aur demos; file kholiye',
        hi: 'आपके रन, topology और डेमो; फ़ाइल खोलिए',
      },
      load: async () => (await import('./page.tsx')).MyWork,
      formerIds: ['open'],
    },
  ],
  onStart(shell) {
    requestPersistenceOnFirstSave(shell);
    listenForFileDrops(shell.app);
  },
  provides: {
    async openFile(app, file) {
      const { openFile } = await import('./open-file.ts');
      await openFile(app, file);
    },
  },
  slots: { workAlert: lazyComponent(async () => (await import('./alerts.tsx')).WorkAlerts) },
};
