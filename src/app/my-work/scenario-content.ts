import type { Scenario } from '../../engine/internal.ts';
import type { WorkContent } from '../state/work.ts';

/**
 * Converts the topology editor's draft to an item of My work. The draft is stored as plain JSON,
 * since it may have errors that the file format cannot represent.
 */
export const scenarioToWorkContent = (draft: Scenario): WorkContent => ({
  kind: typeof draft.system === 'object' ? 'system' : 'topology',
  title: typeof draft.name === 'string' ? draft.name : '',
  text: JSON.stringify(draft),
});
