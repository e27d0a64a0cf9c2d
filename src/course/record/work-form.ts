import { protocolSourcesIn } from '../../engine/internal.ts';
import { scenesOfDemo } from '../model.ts';
import { openAfterCodeConsent } from '../../app/run/held-code.ts';
import type { WorkItemOpener } from '../../ui/kit/feature.ts';
import { demoWorkContent, parseDemoFile } from './demo-file.ts';
import { recorderOf } from './recorder.ts';
import { convertLegacyDraft, parseLegacyDraft } from './released-draft.ts';

/** Opens and imports recorded demos from the My work page. */
export const demoWorkItemOpener: WorkItemOpener = {
  kinds: ['demo'],
  open(app, item) {
    if (!item) return 'noRun';
    const demo = parseDemoFile(item.text);
    if (demo) {
      const content = { run: scenesOfDemo(demo)[0]!.run, steps: demo.steps };
      openAfterCodeConsent(app, content, () => recorderOf(app).open(demo, item));
      return null;
    }
    const released = parseLegacyDraft(item.text, app.store.getState());
    if (!released) return 'unreadable';
    if (!released.source) return 'noRun';
    // Reject a draft in the old format if it contains a user-written protocol, because converting
    // it would run that code without the user's consent. The old format never supported such
    // protocols, so no real draft is rejected.
    if (protocolSourcesIn(released.source.run).length > 0) return 'unreadable';
    convertLegacyDraft(app, released.draft, released.source).then(
      (converted) => recorderOf(app).open(converted, item),
      app.actions.reportPanelLoadFailure,
    );
    return null;
  },
  readFile(text) {
    const demo = parseDemoFile(text);
    if (demo) return demoWorkContent(demo);
    const released = parseLegacyDraft(text);
    return released && { kind: 'demo', title: released.draft.title, text };
  },
  openInvalidFile: () => 'unreadable',
};
