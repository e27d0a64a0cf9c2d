import { readTargets } from './targets.ts';
import type { WorkForm } from '../../kit/feature.ts';
import { operateOf } from './state.ts';

export const workForm: WorkForm = {
  kinds: ['targets'],
  open(app, item) {
    if (!operateOf(app).openTargets(item)) return 'unreadable';
    app.actions.openPanel('alerts');
    return null;
  },
  readFile: (text) => (readTargets(text) ? { kind: 'targets', title: '', text } : null),
  openInvalidFile: () => 'unreadable',
};
