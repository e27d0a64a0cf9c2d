/**
 * The time line in the bottom bar, and the menu item that opens the timeline panel. The app's
 * guided introduction shows neither, so this file is loaded lazily.
 */
import { ToolButton } from '../kit/buttons.tsx';
import { useActions, useApp, useScreen } from '../kit/context.ts';
import { ToolIcon } from '../kit/icons/icons.tsx';
import { useLazy } from '../kit/lazy.ts';
import { useNewBranchNotice } from '../time-line/axis/use-forks.ts';
import { loadTimelineCatalogues, useCreateTimelineText } from '../wording/time-kit.ts';
import type { TimelineCatalogues } from '../wording/time-kit.ts';
import { useMeteredColumns } from '../systems/columns.tsx';
import { TimeLine } from '../time-line/time-line.tsx';

/**
 * Returns the text catalogues of the timeline panel, or null until they have loaded. They are
 * large, and the bar's time line does not need them, so they load only after the first screen.
 */
function useCatalogues(): TimelineCatalogues | null {
  const isPostponed = useScreen((state) => state.isFirstScreenLoading);
  return useLazy(isPostponed ? null : loadTimelineCatalogues);
}

export function BarTimeLine() {
  const catalogues = useCatalogues();
  const isCompared = useApp((state) => state.comparedRuns.length > 0);
  // The time line's lanes count outcomes in the same way as the standard meters. A system with
  // custom meters may count differently, so it gets the variant without lanes.
  const hasOwnMeters = useMeteredColumns().length > 0;
  return (
    <>
      <TimeLine variant={isCompared || hasOwnMeters ? 'shared' : 'full'} />
      {catalogues && <BranchNotices catalogues={catalogues} />}
    </>
  );
}

function BranchNotices({ catalogues }: { readonly catalogues: TimelineCatalogues }) {
  useNewBranchNotice(useCreateTimelineText(catalogues));
  return null;
}

export function TimelinePanelButton() {
  const catalogues = useCatalogues();
  const { openPanel } = useActions();
  const isOpen = useApp(({ panel }) => panel === 'time');
  return (
    catalogues && (
      <ToolButton
        className="time-open"
        aria-expanded={isOpen}
        onClick={() => openPanel(isOpen ? null : 'time')}
      >
        <ToolIcon kind="again" />
        {catalogues.text.title}
      </ToolButton>
    )
  );
}
