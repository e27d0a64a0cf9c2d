import { ENGINE_REVISION } from '../../engine/index.ts';
import type { WorkItemOpener } from '../../kit/feature.ts';
import { openDemo, readDemo } from './state/draft-storage.ts';

export const workForm: WorkItemOpener = {
  kinds: ['demo'],
  open(app, item) {
    if (!item) return 'noRun';
    const demo = readDemo(item.text);
    if (!demo) return 'unreadable';
    if (!demo.recording) return 'noRun';
    const { run, playhead } = demo.recording;
    const { actions } = app;
    openDemo(app, demo, item);
    actions.openFile(JSON.stringify({ ...run, engineRevision: ENGINE_REVISION, playhead }));
    actions.play(false);
    // The form takes the run as it is on screen, so it waits for the replay.
    actions.afterActions(() => actions.openPanel('maker'));
    return null;
  },
  readFile(text) {
    const demo = readDemo(text);
    return demo ? { kind: 'demo', title: demo.draft.title, text } : null;
  },
  openInvalidFile: () => 'unreadable',
};
