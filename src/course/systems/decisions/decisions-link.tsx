import { panelTitle } from '../../../ui/kit/registry.ts';
import { useActions, useApp, useShell } from '../../../ui/kit/context.ts';
import { formatStoryTime } from '../../../ui/systems/story-clock.ts';

/**
 * True if the scenario has scripted events that the user can turn off. An event that is turned off
 * disappears from the resolved scenario, but the user must still be able to turn it on again. So
 * the original scenario is checked too.
 */
function useHasDecisions(): boolean {
  const record = useShell().system?.record;
  return useApp(({ run, scenario }) =>
    [scenario, run.scenario, record?.freePlay ? '' : record?.scenario].some(
      (candidate) =>
        typeof candidate === 'object' && candidate.timeline.some(({ id, by }) => id && by),
    ),
  );
}

export function DecisionsLink() {
  const { system, language } = useShell();
  const clock = system?.record.clock;
  const { openPanel } = useActions();
  const time = useApp(({ playhead }) => clock && formatStoryTime(clock, playhead));
  return (
    <>
      {time && <time>{time}</time>}
      {useHasDecisions() && (
        <button type="button" className="link" onClick={() => openPanel('decisions')}>
          {panelTitle('decisions', language)}
        </button>
      )}
    </>
  );
}
