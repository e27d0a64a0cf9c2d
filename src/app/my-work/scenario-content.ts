import type { Scenario } from '../../engine/internal.ts';
import type { WorkContent } from '../state/work.ts';

/** Stores the editor's draft as it is, since it may have errors that a file cannot hold. */
export const scenarioContent = (draft: Scenario): WorkContent => ({
  kind: typeof draft.system === 'object' ? 'system' : 'topology',
  title: typeof draft.name === 'string' ? draft.name : '',
  text: JSON.stringify(draft),
});
