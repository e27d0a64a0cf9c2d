import { parseTargetsFile } from './targets.ts';
import type { WorkItemOpener } from '../../../ui/kit/feature.ts';
import { getOperateController } from './state.ts';

/** Opens KPI targets that were saved in My work, the user's list of saved items. */
export const targetsWorkItemOpener: WorkItemOpener = {
  kinds: ['targets'],
  open(app, item) {
    if (!getOperateController(app).openTargets(item)) return 'unreadable';
    app.actions.openPanel('alerts');
    return null;
  },
  readFile: (text) => (parseTargetsFile(text) ? { kind: 'targets', title: '', text } : null),
  openInvalidFile: () => 'unreadable',
};
