import {
  ASKED_OF_TEAM,
  batteryRunsOf,
  checklistOf,
  testsOf,
  worstVerdictsOf,
} from '../../engine/internal.ts';
import type {
  AvailabilityVerdict,
  BatteryPlan,
  BatteryRun,
  BatteryVerdict,
} from '../../engine/internal.ts';
import { moment } from '../../i18n/format.ts';
import {
  answerText,
  availabilityLegend,
  batteryRunText,
  worstAnswerOf,
} from '../../formats/report/operate/wording.ts';
import { TargetPresets } from './monitor-view.tsx';
import { useActions } from '../../kit/context.ts';
import { JobButton, OpenButton } from './parts.tsx';
import type { ViewProps } from './parts.tsx';

const MARKS = {
  kept: ['good', '✓'],
  met: ['good', '✓'],
  yes: ['good', '✓'],
  'not-promised': ['fair', '!'],
  broken: ['bad', '✕'],
  missed: ['bad', '✕'],
  no: ['bad', '✕'],
  untested: ['', '–'],
  unknown: ['', '–'],
} as const;

function Mark({ of, text }: { readonly of: keyof typeof MARKS; readonly text: string }) {
  const [tint, sign] = MARKS[of];
  return (
    <b className={`operate-mark ${tint}`}>
      <span aria-hidden="true">{sign}</span> {text}
    </b>
  );
}

function Verdicts(
  props: Pick<ViewProps, 'w'> &
    Record<'verdict' | 'availability', BatteryVerdict | AvailabilityVerdict>,
) {
  const { w, verdict, availability } = props;
  const { battery: says } = w.messages;
  return (
    <span className="operate-verdicts">
      <Mark of={verdict} text={`${says.safety}: ${says.verdicts[verdict]}`} />{' '}
      <Mark
        of={availability}
        text={`${w.messages.kpis.names.availability}: ${says.verdicts[availability]}`}
      />
    </span>
  );
}

/**
 * A button that opens the run of one fault test, just before the fault is repaired. If the test restarts replicas or
 * found a violation, the run opens at its end instead.
 */
function Open(props: ViewProps & { plan: BatteryPlan; one: BatteryRun; what: string }) {
  const { w, plan, one, what } = props;
  const { openPanel } = useActions();
  const at = one.verdict === 'broken' || one.test === 'restart' ? one.until : plan.to - 1;
  const onOpen = () => openPanel('incident');
  return <OpenButton w={w} what={what} run={one.run} at={at} onOpen={onOpen} />;
}

export function BatteryView(props: ViewProps) {
  const { w, operate, state } = props;
  const { battery: says, checklist } = w.messages;
  const { battery } = state;
  const plan = battery?.plan;
  const all = plan ? batteryRunsOf(plan, battery.incidents) : [];
  const isDone = plan?.cases.length === all.length;
  const answers = plan && isDone ? checklistOf(plan, all, state.targets) : [];
  return (
    <>
      <p className="second">{says.lead}</p>
      <JobButton
        {...props}
        job="battery"
        label={says.start}
        start={operate.runBattery}
        done={all.length}
        of={plan?.cases.length ?? 0}
      />
      {isDone && (
        <p className="operate-head operate-overall">
          <b>{says.overall}</b> <Verdicts w={w} {...worstVerdictsOf(all, state.targets)} />
        </p>
      )}
      {plan &&
        testsOf(all, state.targets).map(({ name, runs, ...verdicts }) =>
          runs.length === 0 && !isDone ? null : (
            <section key={name}>
              <h3 className="operate-head">
                {says.tests[name]} <Verdicts w={w} {...verdicts} />
              </h3>
              {runs.length === 0 && <p className="second">{says.untested}</p>}
              <ul className="plain-list operate-results">
                {runs.map((one) => {
                  const { title, text } = batteryRunText(w, one);
                  return (
                    <li key={title}>
                      <span>
                        {title}{' '}
                        <small className={one.verdict === 'broken' ? 'bad' : undefined}>
                          {text}
                        </small>
                      </span>
                      <Open
                        {...props}
                        plan={plan}
                        one={one}
                        what={`${says.tests[name]}, ${title}`}
                      />
                    </li>
                  );
                })}
              </ul>
            </section>
          ),
        )}
      {plan && isDone && (
        <>
          <p className="second">
            {says.legend} {availabilityLegend(w, state.targets)}{' '}
            {says.span({ from: moment(plan.from), to: moment(plan.to), seed: battery.run.seed })}
          </p>
          <h3>{checklist.title}</h3>
          <output>{checklist.worst[worstAnswerOf(answers)]}</output>
          <TargetPresets {...props} />
          <ul className="plain-list operate-results">
            {answers.map((one) => (
              <li key={one.name}>
                <span>
                  <Mark of={one.answer} text={checklist.answers[one.answer]} />{' '}
                  {checklist.questions[one.name]} <small>{answerText(w, one, plan, all)}</small>
                </span>
                {one.run && (
                  <Open {...props} plan={plan} one={one.run} what={checklist.questions[one.name]} />
                )}
              </li>
            ))}
          </ul>
          <p>{checklist.team}</p>
          <ul>
            {ASKED_OF_TEAM.map((name) => (
              <li key={name}>{checklist.ofTeam[name]}</li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}
