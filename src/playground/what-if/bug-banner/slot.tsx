import { createElement } from 'react';
import type { ComponentType } from 'react';
import { useActions, useApp } from '../../../ui/kit/context.ts';
import { useLazy } from '../../../ui/kit/lazy.ts';
import type { ChunkLoader } from '../../../ui/kit/lazy.ts';
import { currentDemoId } from '../../../app/player/guided.ts';
import { enabledBugs } from '../../../app/run/fault-status.ts';

const loadBugBanner: ChunkLoader<ComponentType> = async () =>
  (await import('./bug-banner.tsx')).BugBanner;

/** Lazy-loads the injected-bug banner if this run has such a bug, or if a side-by-side run might. */
export function BugBannerSlot() {
  const wanted = useApp(
    ({ scenario, comparedRuns }) => comparedRuns.length > 0 || enabledBugs(scenario).length > 0,
  );
  const BugBannerComponent = useLazy(
    wanted ? loadBugBanner : null,
    useActions().reportPanelLoadFailure,
  );
  // Hide the banner during a demo (a prepared run of a system), because the demo's own text
  // mentions any bug that it injects.
  const isInDemo = useApp(currentDemoId) !== null;
  return !isInDemo && BugBannerComponent && createElement(BugBannerComponent);
}
