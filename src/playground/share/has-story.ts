import { playedInterventions, runsUserCode } from '../../engine/internal.ts';
import { isPlayground } from '../../app/state/destinations.ts';
import type { State } from '../../app/state/state.ts';
import { hasPlainWallets } from '../../ui/wording/plain-wallets.ts';

export const loadStoryOffer = () => import('./story/offer.tsx');

/**
 * Returns true if the run can be retold as a "story", which is a short captioned replay of its main
 * events.
 *
 * Modelled systems and lessons have no story, because they have their own narration. A run also has
 * no story if its data is not a wallet or if the user wrote its protocol. The captions cannot
 * describe such runs.
 */
export function hasStory(state: State): boolean {
  const { run, scenario, mode, playhead, guided, comparedRuns, codeEditor } = state;
  const isSystem = typeof run.scenario === 'string' ? !isPlayground(run) : !!scenario.system;
  if (guided || codeEditor || comparedRuns.length > 0 || isSystem) return false;
  if (!hasPlainWallets(scenario) || runsUserCode(mode)) return false;
  const times = playedInterventions(scenario, run).map(({ at }) => at);
  return times.length > 0
    ? times.some((at) => at <= playhead)
    : scenario.clients.some(({ workload }) => workload);
}
