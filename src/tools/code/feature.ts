import type { State } from '../../app/state/state.ts';
import type { Feature } from '../../ui/kit/feature.ts';

export const feature: Feature = {
  pages: [
    {
      id: 'code',
      address: 'code',
      parent: 'tools',
      title: {
        en: 'Write a protocol',
        'hi-Latn': 'Apna protocol likhiye',
        hi: 'अपना प्रोटोकॉल लिखिए',
      },
      hint: {
        en: 'Code a replica, and try to beat CAP',
        'hi-Latn': 'Replica ka code likhiye, CAP ko harakar dekhiye',
        hi: 'Replica का कोड लिखिए, CAP को हराकर देखिए',
      },
      load: async () => (await import('./page.tsx')).CodePage,
    },
  ],
  provides: { loadCodeColumn: async () => (await import('./column.tsx')).CodeColumn },
  loadWorkForm: async () => (await import('./work-form.ts')).protocolWorkItemOpener,
  onStart({ app }) {
    const showCode = ({ notice }: State, before?: State): void => {
      const held = notice?.heldCode;
      if (!held || notice === before?.notice) return;
      import('./workbench.ts').then(
        ({ getProtocolWorkbench }) => getProtocolWorkbench(app).openHeld(held),
        app.actions.reportPanelLoadFailure,
      );
    };
    app.store.subscribe(showCode);
    showCode(app.store.getState());
  },
};
