import type { Feature } from '../../ui/kit/feature.ts';
import { lazyComponent } from '../../ui/kit/slot.tsx';
import { wasRecording } from './was-recording.ts';

export const feature: Feature = {
  sheets: [
    { id: 'share-demo', load: async () => (await import('./share-sheet.tsx')).ShareDemoSheet },
  ],
  slots: { teachSection: lazyComponent(async () => (await import('./section.tsx')).RecordSection) },
  provides: { loadRecorderStage: () => import('./column.tsx') },
  loadWorkForm: async () => (await import('./work-form.ts')).demoWorkItemOpener,
  onStart({ app }) {
    if (!wasRecording(app.storage)) return;
    import('./recorder.ts').then(
      ({ recorderOf }) => recorderOf(app).resumeIfOnScreen(),
      app.actions.reportPanelLoadFailure,
    );
  },
};
