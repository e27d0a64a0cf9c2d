import { lookedAt } from '../../../store/run/looked.ts';
import type { State } from '../../../store/state/state.ts';
import { useApp } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';

const loadTrail = () => import('./trail.tsx');

export function hasFlows({ scenario }: State): boolean {
  const { isFlow, isBehindFlows } = lookedAt(scenario);
  return isFlow || isBehindFlows;
}

export function TrailPlace({ overMap = false }: { readonly overMap?: boolean }) {
  const wanted = useApp(hasFlows);
  const loaded = useLate(wanted ? loadTrail : null);
  return wanted && loaded && <loaded.TrailStrip overMap={overMap} />;
}
