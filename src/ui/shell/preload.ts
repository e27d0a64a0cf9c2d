import type { Language } from '../text/load.ts';
import { loadMoment } from '../proof/use-moment.ts';
import { drawnPlates, opened } from '../map/components/lazy-parts.tsx';
import { preload } from '../kit/lazy.ts';
import { loadPlacement } from '../kit/popup/use-placement.ts';
import { runCaptions } from '../caption/caption.tsx';
import { loadDashboardView } from '../meters/dashboard-place.tsx';
import { loadQuorums } from '../mode/mode.tsx';
import { livePhones } from '../phones/phones.tsx';
import { notices } from '../toast/toast.tsx';
import { verdictBoard } from '../verdict/verdict-place.tsx';
import { allPanels } from '../kit/registry.ts';
import { loadOf } from '../panel-host.tsx';
import { loadPanels } from '../text/panels/load.ts';
import { loadProof } from '../proof/text/load.ts';
import { loadShare } from '../share/text/load.ts';

/** Preloads the code and text of the panels and views that users tend to open first. */
export async function fetchPanels(language: Language): Promise<void> {
  await Promise.all([
    runCaptions.load(),
    livePhones.load(),
    drawnPlates.load(),
    verdictBoard.load(),
    loadPlacement(),
  ]);
  const panels = allPanels().flatMap((panel) => (panel.preload ? loadOf(panel.id) : []));
  const parts = [loadPanels, loadProof, loadShare, loadMoment, loadDashboardView, loadQuorums];
  await Promise.all([
    opened.load(),
    notices.load(),
    ...[...panels, ...parts].map((load) => preload<unknown>(load, language)),
  ]);
}
