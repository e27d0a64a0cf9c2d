import { useEffect, useState } from 'react';
import { watchConsistency } from '../../../store/jobs/run-consistency.ts';
import type { RunConsistencyReport as Judged } from '../../../store/jobs/run-consistency.ts';
import { focusOf } from '../../../store/run/focus.ts';
import { MergedRun } from '../../proof/merged-run.tsx';
import { useApp, useShell } from '../../base/context.ts';
import { HistoryCheckPanel } from './history-check-panel.tsx';
import { useHistoryCheck } from './history-check-context.ts';
import { CheckingModels, ModelReportView } from './model-report.tsx';
import { InvariantResults } from './invariants.tsx';
import { Sessions } from '../meters/sessions.tsx';

export function ConsistencyModelsPanel() {
  return (
    <HistoryCheckPanel title={({ ladder: report }) => report.title}>
      <Content />
    </HistoryCheckPanel>
  );
}

function Content() {
  // The consistency models do not apply to data that merges concurrent writes, such as CRDTs.
  const merges = useApp(({ scenario }) => focusOf(scenario).merges);
  return merges ? <MergedRun /> : <CheckedRun />;
}

function CheckedRun() {
  const { app } = useShell();
  const { says: text } = useHistoryCheck();
  const slice = useApp((state) => state.slice);
  const [checked, setChecked] = useState<Judged | 'broke' | null>(null);
  useEffect(() => watchConsistency(app, (found) => setChecked(found ?? 'broke')), [app]);
  if (checked === 'broke') {
    return (
      <>
        <p role="alert">{text.ladder.gaveWay}</p>
        <Sessions />
      </>
    );
  }
  if (checked === null) return <CheckingModels />;
  // If there are no new operations since the check ran, its result still holds, so show the current time.
  const at = slice.operations === checked.operations ? slice.time : checked.at;
  const { ladder: report, rules } = checked.promises;
  return (
    <>
      {report && <ModelReportView ladder={report} run={checked.operations} at={at} />}
      <InvariantResults rules={rules} run={checked.operations} />
      <Sessions />
    </>
  );
}
