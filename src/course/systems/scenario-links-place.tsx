import { OPENING_SCENARIO } from '../../app/run/first-run.ts';
import { useApp } from '../../ui/kit/context.ts';
import { useLazy } from '../../ui/kit/lazy.ts';

const load = () => import('./scenario-links.tsx');

export function LazyScenarioLinks() {
  const isWanted = useApp(({ run }) => run.scenario !== OPENING_SCENARIO);
  const loaded = useLazy(isWanted ? load : null);
  return isWanted && loaded && <loaded.ScenarioLinks />;
}
