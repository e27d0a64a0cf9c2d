import { useActions, useApp, useShell } from '../../../kit/context.ts';
import { systemMessage } from '../../../kit/controls.ts';
import { storyTime } from '../../../kit/story-clock.ts';
import { panelTitle } from '../../../kit/registry.ts';

/**
 * True if the scenario has scripted events that the user can turn off. Also checks the original scenario, because the
 * resolved one omits events that are turned off.
 */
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
  const { clock, grid: hasGrid } = system?.base?.record ?? {};
  const { openPanel } = useActions();
  const open = useApp(({ panel }) => panel);
  const time = useApp(({ playhead }) => clock && storyTime(clock, playhead));
  const hasDecisions = useHasDecisions();
  const button = (panel: 'decisions' | 'grid', title: string) => (
    <button
      type="button"
      className="story-link"
      data-panel={panel}
      aria-expanded={open === panel}
      onClick={() => openPanel(open === panel ? null : panel)}
    >
      {title}
    </button>
  );
  if (!hasDecisions && !hasGrid && !clock) return null;
  return (
    <div className="story-links">
      {time && <time className="story-clock">{time}</time>}
      {hasDecisions && button('decisions', panelTitle('decisions', language))}
      {hasGrid && button('grid', panelTitle('grid', language))}
      {hasDecisions && system && <LatestDecision />}
    </div>
  );
}

/** Describes the latest scripted operator action in words, since some actions do not show on the map. */
function LatestDecision() {
  const shell = useShell();
  const latest = useApp(({ scenario, playhead }) =>
    scenario.timeline
      .filter(({ id, by, at }) => id && by && at <= playhead)
      .toSorted((a, b) => b.at - a.at)
      .at(0),
  );
  const what = latest && systemMessage(shell, `decision.${latest.id}`);
  return (
    <p className="story-latest">
      {what && (
        <>
          <b>{systemMessage(shell, `by.${latest.by}`) ?? latest.by}:</b> {what}
        </>
      )}
    </p>
  );
}
