import { TEAM_CHECKLIST_ITEMS, checklistAnswersOf, summariseBatteryTests } from '../../model.ts';
import type {
  AvailabilityVerdict,
  BatteryPlan,
  BatteryRun,
  BatteryVerdict,
  SurvivalTable,
} from '../../model.ts';
import { formatSimTime } from '../../../ui/text/format.ts';
import {
  checklistAnswerText,
  availabilityLegend,
  batteryRunText,
} from '../../reports/operate/wording.ts';
import { TargetPresetSelect } from './monitor-view.tsx';
import { useActions } from '../../../ui/kit/context.ts';
import { OpenOnMapButton } from './parts.tsx';
import type { OperateViewProps } from './parts.tsx';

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

function Mark({ kind, text }: { readonly kind: keyof typeof MARKS; readonly text: string }) {
  const [tint, sign] = MARKS[kind];
  return (
    <b className={`operate-mark ${tint}`}>
      <span aria-hidden="true">{sign}</span> {text}
    </b>
  );
}

function Verdicts(
  props: Pick<OperateViewProps, 'wording'> &
    Record<'verdict' | 'availability', BatteryVerdict | AvailabilityVerdict>,
) {
  const { wording, verdict, availability } = props;
  const { battery: text } = wording.messages;
  return (
    <span className="operate-verdicts">
      <Mark kind={verdict} text={`${text.safety}: ${text.verdicts[verdict]}`} />{' '}
      <Mark
        kind={availability}
        text={`${wording.messages.kpis.names.availability}: ${text.verdicts[availability]}`}
      />
    </span>
  );
}

/**
 * A button that opens one fault test's run on the map, at the moment just before the fault is
 * repaired. If the test restarts replicas or found a violation, the run opens at its end instead.
 */
function OpenRunButton(
  props: OperateViewProps & { plan: BatteryPlan; batteryRun: BatteryRun; description: string },
) {
  const { wording, plan, batteryRun, description } = props;
  const { openPanel } = useActions();
  const at =
    batteryRun.verdict === 'broken' || batteryRun.test === 'restart'
      ? batteryRun.until
      : plan.to - 1;
  const onOpen = () => openPanel('incident');
  return (
    <OpenOnMapButton
      wording={wording}
      description={description}
      run={batteryRun.run}
      at={at}
      onOpen={onOpen}
    />
  );
}

export function FaultTestResults({ plan, runs: all, ...props }: ChecklistProps) {
  const { wording, state } = props;
  const { battery: strings } = wording.messages;
  return (
    <>
      {summariseBatteryTests(all, state.targets).map(({ name, runs, ...verdicts }) => (
        <section key={name}>
          <h3 className="operate-head">
            {strings.tests[name]} <Verdicts wording={wording} {...verdicts} />
          </h3>
          {runs.length === 0 && <p className="second">{strings.untested}</p>}
          <ul className="plain-list operate-results">
            {runs.map((run) => {
              const { title, text } = batteryRunText(wording, run);
              return (
                <li key={title}>
                  <span>
                    {title}{' '}
                    <small className={run.verdict === 'broken' ? 'bad' : undefined}>{text}</small>
                  </span>
                  <OpenRunButton
                    {...props}
                    plan={plan}
                    batteryRun={run}
                    description={`${strings.tests[name]}, ${title}`}
                  />
                </li>
              );
            })}
          </ul>
        </section>
      ))}
      <p className="second">
        {strings.legend} {availabilityLegend(wording, state.targets)}{' '}
        {strings.span({
          startTime: formatSimTime(plan.from),
          endTime: formatSimTime(plan.to),
          seed: all[0]!.run.seed,
        })}
      </p>
    </>
  );
}

interface ChecklistProps extends OperateViewProps {
  readonly plan: BatteryPlan;
  readonly runs: readonly BatteryRun[];
  readonly table: SurvivalTable;
}

export function ReadinessChecklist({ plan, runs, ...props }: ChecklistProps) {
  const { wording, state } = props;
  const { checklist } = wording.messages;
  const answers = checklistAnswersOf(plan, runs, state.targets, props.table);
  return (
    <>
      <TargetPresetSelect {...props} />
      <ul className="plain-list operate-results">
        {answers.map((answer) => (
          <li key={answer.name}>
            <span>
              <Mark kind={answer.answer} text={checklist.answers[answer.answer]} />{' '}
              {checklist.questions[answer.name]}{' '}
              <small>{checklistAnswerText(wording, answer, plan, runs)}</small>
            </span>
            {answer.run && (
              <OpenRunButton
                {...props}
                plan={plan}
                batteryRun={answer.run}
                description={checklist.questions[answer.name]}
              />
            )}
          </li>
        ))}
      </ul>
      <p>{checklist.team}</p>
      <ul>
        {TEAM_CHECKLIST_ITEMS.map((name) => (
          <li key={name}>{checklist.ofTeam[name]}</li>
        ))}
      </ul>
    </>
  );
}
