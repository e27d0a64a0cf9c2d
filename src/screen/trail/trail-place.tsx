import { focusOf } from '../../app/run/focus.ts';
import type { State } from '../../app/state/state.ts';
import { useApp } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';

const loadTrail = () => import('./trail.tsx');

export function hasFlows({ scenario }: State): boolean {
  const { isFlow, isBehindFlows } = focusOf(scenario);
  return isFlow || isBehindFlows;
}

export function TrailPlace({ overMap = false }: { readonly overMap?: boolean }) {
  const wanted = useApp(hasFlows);
  const loaded = useLazy(wanted ? loadTrail : null);
  return wanted && loaded && <loaded.TrailStrip overMap={overMap} />;
}
