import { panelTitle } from '../../../ui/kit/registry.ts';
import { useActions, useApp, useShell } from '../../../ui/kit/context.ts';
import { formatStoryTime } from '../../../ui/systems/story-clock.ts';

/**
 * True if the scenario has scripted events that the user can turn off. Also checks the original scenario, because the
 * resolved one omits events that are turned off.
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
