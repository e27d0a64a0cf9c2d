import type { ReactNode } from 'react';
import { FAILURE_FAMILIES, batteryRunsOf } from '../../engine/internal.ts';
import {
  batteryReport,
  batterySummary,
  survivalWordingIn,
} from '../../formats/report/operate/battery-report.ts';
import { QuietButton } from '../../kit/buttons.tsx';
import { useApp, useShell } from '../../kit/context.ts';
import { startDetour } from '../../kit/detour.tsx';
import { PrintedReport } from '../../kit/report.tsx';
import { useRunTitle } from '../../views/choices/use-run-title.ts';
import { Fold, GoalSelect, Survival } from '../../views/survival/survival.tsx';
import { Checklist, NamedTests } from './named-tests.tsx';
import { JobButton } from './parts.tsx';
import type { ViewProps } from './parts.tsx';
import { ReturnBanner } from './return-banner.tsx';

/** `children` are further folds. */
export function BatteryView({ children, ...props }: ViewProps & { readonly children: ReactNode }) {
  const { wording, operate, state } = props;
  const { messages } = wording;
  const { battery, goal, targets } = state;
  const { app, language } = useShell();
  const subtitle = useRunTitle();
  const seed = useApp(({ run }) => run.seed);
  const { plan, table = [], incidents = [] } = battery ?? {};
  const runs = plan ? batteryRunsOf(plan, incidents) : [];
  const change = battery?.changes[goal];
  // The headline waits for the named tests, since one of them may lose writes.
  const result = plan && !incidents.includes(undefined) && { plan, runs, table, goal, change };
  const canResume = change === undefined && battery?.run.seed === seed && !state.failed;
  const summary = result
    ? batterySummary(wording, result)
    : {
        wording: survivalWordingIn(wording),
        headline: state.runningJob === 'battery' ? messages.measuring : messages.stopped,
        reason: '',
        change: '',
        title: messages.survival.title,
        goal,
        table,
      };
  return (
    <>
      {battery ? (
        <Survival
          label={messages.battery.title}
          summary={summary}
          onApply={change ? () => operate.applyChange(change) : null}
          onWatch={() => startDetour(app, ReturnBanner)}
        />
      ) : (
        <>
          <h3>{messages.survival.title}</h3>
          <p>{messages.battery.lead}</p>
        </>
      )}
      <div className="survival-controls">
        <GoalSelect
          text={messages.survival}
          goal={goal}
          onChange={(chosen) => {
            operate.store.setState({ goal: chosen });
            if (result) operate.resumeBattery();
          }}
        />
        <JobButton
          {...props}
          job="battery"
          label={canResume ? messages.resume : messages.battery.start}
          onStart={canResume ? operate.resumeBattery : operate.runBattery}
          doneCount={table.length + incidents.filter((one) => one !== undefined).length}
          totalCount={plan ? FAILURE_FAMILIES.length + plan.cases.length : 0}
        />
        {result && <QuietButton onClick={() => print()}>{messages.report.print}</QuietButton>}
      </div>
      <div className="survival-folds">
        {plan && (
          <Fold title={messages.battery.named}>
            <NamedTests {...props} plan={plan} runs={runs} />
          </Fold>
        )}
        {result && (
          <Fold title={messages.checklist.title}>
            <Checklist {...props} plan={plan} runs={runs} />
          </Fold>
        )}
        <Fold title={messages.battery.method}>
          <p>{messages.survival.method}</p>
        </Fold>
        {children}
      </div>
      {result && (
        <PrintedReport report={batteryReport(wording, result, { language, subtitle, targets })} />
      )}
    </>
  );
}
