/** The story's buttons for the decisions, with the story's clock, and for the grid. */
import { useActions, useApp, useShell } from '../../base/context.ts';
import { storyTime } from '../../base/story-clock.ts';
import { rows as decisions } from '../../panels/decisions/rows.ts';
import { rows as grid } from '../../panels/grid/rows.ts';

/** Also those that are taken back, which the scenario on screen no longer has. */
function useHasDecisions(): boolean {
  const record = useShell().system?.record;
  return useApp(({ run, scenario }) =>
    [scenario, run.scenario, record?.freePlay ? '' : record?.scenario].some(
      (one) => typeof one === 'object' && one.timeline.some(({ id, by }) => id && by),
    ),
  );
}

export function StoryLinks() {
  const { system, language } = useShell();
  const { clock, grid: hasGrid } = system?.record ?? {};
  const { openPanel } = useActions();
  const open = useApp(({ panel }) => panel);
  const time = useApp(({ playhead }) => clock && storyTime(clock, playhead));
  const hasDecisions = useHasDecisions();
  const button = (panel: 'decisions' | 'grid', title: string, before?: string) => (
    <button
      type="button"
      className="story-link"
      data-panel={panel}
      aria-label={title}
      aria-expanded={open === panel}
      onClick={() => openPanel(open === panel ? null : panel)}
    >
      {before && <b>{before}</b>} <span>{title}</span>
    </button>
  );
  if (!hasDecisions && !hasGrid) return null;
  return (
    <div className="story-links">
      {hasDecisions && button('decisions', decisions.decisions.label[language].title, time)}
      {hasGrid && button('grid', grid.grid.label[language].title)}
    </div>
  );
}
