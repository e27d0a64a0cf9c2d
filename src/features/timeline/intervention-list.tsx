/** Lists the user's interventions. Each can be moved earlier or later to see how the outcome changes. */
import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import type { Intervention, Micros, Run } from '../../engine/index.ts';
import { runDifference, divergenceTime } from '../../app/run/branch-tree.ts';
import type { State } from '../../app/state/state.ts';
import { duration, exactMoment } from '../../i18n/format.ts';
import { capital } from '../../wording/fault-text-context.ts';
import { useActions, useApp } from '../../kit/context.ts';
import { useTimelineText } from '../../wording/time-kit.ts';
import { interventionPhrase } from '../../wording/time-phrases.ts';

const BY: Micros = 200_000;
/** Maximum number of interventions listed, keeping the newest. */
const MOST = 8;

/**
 * Returns the interventions that the user abandoned by rewinding: those in another timeline branch but not in `run`.
 * Only the newest such branch is used.
 */
function missing(run: Run, branches: State['branches']): readonly Intervention[] {
  for (const { run: left } of branches.toReversed()) {
    const { there } = runDifference(run, left);
    if (there.length > 0 && divergenceTime(run, left) > 0) return there;
  }
  return [];
}

export function TimelineInterventions() {
  const { says: text } = useTimelineText();
  const [run, branches] = useApp(useShallow((state) => [state.run, state.branches]));
  const interventions = run.interventions;
  const elsewhere = useMemo(() => missing(run, branches), [run, branches]);
  if (interventions.length + elsewhere.length === 0) return null;
  return (
    <section aria-labelledby="time-hands">
      <h3 id="time-hands">{text.hands}</h3>
      <p className="second">{text.handsMean}</p>
      <ul className="plain-list time-hands">
        {interventions.slice(-MOST).map((act) => (
          <InterventionRow key={`${act.at} ${JSON.stringify(act)}`} act={act} />
        ))}
      </ul>
      {elsewhere.length > 0 && (
        <>
          <h4>{text.notHere}</h4>
          <ul className="plain-list time-hands">
            {elsewhere.slice(0, MOST).map((act) => (
              <MissingInterventionRow key={`${act.at} ${JSON.stringify(act)}`} act={act} />
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

function InterventionRow({ act }: { readonly act: Intervention }) {
  const context = useTimelineText();
  const { says: text } = context;
  const { requestTimeline } = useActions();
  const [playhead, frontier] = useApp(useShallow((state) => [state.playhead, state.frontier]));
  const what = capital(interventionPhrase(context, act));
  const shift = (by: Micros) => () => requestTimeline({ kind: 'shift', act, by });
  return (
    <li>
      <span>
        {what} <small>{exactMoment(act.at)}</small>
      </span>
      <button
        type="button"
        aria-label={text.earlier({ act: what, by: BY })}
        disabled={act.at <= BY}
        onClick={shift(-BY)}
      >
        −{duration(BY)}
      </button>
      <button
        type="button"
        aria-label={text.toHere({ act: what, at: playhead })}
        disabled={act.at === playhead}
        onClick={shift(playhead - act.at)}
      >
        {text.here}
      </button>
      <button
        type="button"
        aria-label={text.later({ act: what, by: BY })}
        disabled={act.at + BY > frontier}
        onClick={shift(BY)}
      >
        +{duration(BY)}
      </button>
    </li>
  );
}

function MissingInterventionRow({ act }: { readonly act: Intervention }) {
  const context = useTimelineText();
  const { says: text } = context;
  const { requestTimeline } = useActions();
  const what = capital(interventionPhrase(context, act));
  return (
    <li>
      <span>
        {what} <small>{exactMoment(act.at)}</small>
      </span>
      <button
        type="button"
        aria-label={text.againNamed({ act: what, at: act.at })}
        onClick={() => requestTimeline({ kind: 'again', act })}
      >
        {text.again}
      </button>
    </li>
  );
}
