import type { App } from '../../app/state/app.ts';
import type { WorkItem } from '../../app/state/work.ts';
import { protocolSourcesIn, scenesOfDemo } from '../../engine/internal.ts';
import type { RecordedDemo } from '../../engine/internal.ts';
import type { WorkItemOpener } from '../../kit/feature.ts';
import { contentOf, readDemo } from './demo-file.ts';
import { recorderOf } from './recorder.ts';
import { demoOfDraft, readReleasedDraft } from './released-draft.ts';

/** A demo with a user's protocol waits for a press, like a link with one. */
function openOrHold(app: App, demo: RecordedDemo, item: WorkItem): void {
  const run = (): void => recorderOf(app).open(demo, item);
  const sources = protocolSourcesIn(demo);
  if (sources.length === 0) return run();
  const heldCode = { sources, link: scenesOfDemo(demo)[0]!, run };
  app.store.setState({
    panel: null,
    notice: { key: 'heldCode', parameters: {}, action: 'run-code', heldCode },
  });
}

export const workForm: WorkItemOpener = {
  kinds: ['demo'],
  open(app, item) {
    if (!item) return 'noRun';
    const demo = readDemo(item.text);
    if (demo) {
      openOrHold(app, demo, item);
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
