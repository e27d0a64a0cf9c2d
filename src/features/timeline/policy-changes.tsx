/** Lists the latest changes made by a service's adaptive policy, with the signals that each replica observed. */
import { lineOfNote } from '../../engine/index.ts';
import { loadPolicyMessages } from '../../i18n/policy/load.ts';
import { moment } from '../../i18n/format.ts';
import { useActions, useApp } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import { sentenceOf } from '../../wording/sentence.ts';
import { useTimelineText } from '../../wording/time-kit.ts';
import '../../views/policy/policy-chart.css';

/** Number of latest policy changes listed. Seeking back reveals earlier ones. */
const LISTED = 6;

export function PolicyChanges() {
  const says = useLazy(loadPolicyMessages);
  const { feed } = useTimelineText();
  const { look } = useActions();
  const changes = useApp(({ slice }) => slice.policyChanges);
  if (!says || !changes) return null;
  const latest = changes
    .filter(({ seen }) => seen !== null)
    .slice(-LISTED)
    .toReversed();
  return (
    <section aria-labelledby="time-policy">
      <h3 id="time-policy">{says.latest}</h3>
      {latest.length === 0 && <p className="second">{says.none}</p>}
      <ul className="plain-list policy-changes">
        {latest.map(({ time, slot, rule, seen }) => {
          const note = { kind: 'policy-changed', rule, seen };
          return (
            <li key={`${time} ${slot}`}>
              <button type="button" className="link" onClick={() => look(time)}>
                {moment(time)}
              </button>
              {sentenceOf(
                feed,
                lineOfNote({ time, slot, note }, () => undefined),
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
