import { runFileText } from '../../../formats/scenario/run-file.ts';
import type { App } from '../../../app/state/app.ts';
import { pageQueryParameter } from '../../../app/state/destinations.ts';
import type { ShareablePageContent } from '../../../ui/kit/feature.ts';

/** Returns the link and the file with which the user can share the fault tests of the open run. */
export function faultTestsShareContent(app: App): ShareablePageContent {
  const { run, playhead } = app.store.getState();
  const { fragment } = app.actions.link({});
  return {
    kind: 'tested',
    link: fragment === '' ? null : { query: `?${pageQueryParameter('operate')}`, fragment },
    file: { name: 'run.json', text: runFileText(run, playhead) },
  };
}
