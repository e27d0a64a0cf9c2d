import { pageQueryParameter } from '../../../app/state/destinations.ts';
import type { ShareablePageContent } from '../../../ui/kit/feature.ts';
import { decisionDraft } from './state/draft.ts';
import { serializeDecisionFile, encodeDecision } from './state/decision-draft.ts';

/**
 * Returns the link and the file with which the user can share the comparison of consistency levels.
 */
export function decisionShareContent(): ShareablePageContent {
  const { file } = decisionDraft.store.getState();
  return {
    kind: 'decision',
    link: { query: `?${pageQueryParameter('decide')}=${encodeDecision(file)}`, fragment: '' },
    file: { name: 'decision.json', text: serializeDecisionFile(file) },
  };
}
