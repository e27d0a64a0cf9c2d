import type { WorkItemOpener } from '../../kit/feature.ts';
import { contentOf, readDemo } from './demo-file.ts';
import { recorderOf } from './recorder.ts';
import { demoOfDraft, readReleasedDraft } from './released-draft.ts';

export const workForm: WorkItemOpener = {
  kinds: ['demo'],
  open(app, item) {
    if (!item) return 'noRun';
    const demo = readDemo(item.text);
    if (demo) {
      recorderOf(app).open(demo, item);
      return null;
    }
    const released = readReleasedDraft(item.text, app.store.getState());
    if (!released) return 'unreadable';
    if (!released.source) return 'noRun';
    demoOfDraft(app, released.draft, released.source).then(
      (converted) => recorderOf(app).open(converted, item),
      app.actions.reportPanelLoadFailure,
    );
    return null;
  },
  readFile(text) {
    const demo = readDemo(text);
    if (demo) return contentOf(demo);
    const released = readReleasedDraft(text);
    return released && { kind: 'demo', title: released.draft.title, text };
  },
  openInvalidFile: () => 'unreadable',
};
