import type { OperationRecord } from '../../engine/internal.ts';
import { runText } from '../../formats/history/run-histories.ts';
import type { RunAnswer, RunQuestion } from './messages.ts';
import { applyListDelta } from '../shared/summary-delta.ts';
import { explainedReportOfRun } from './explained-report.ts';
import { invariantsOfRun } from './invariant-results.ts';

/**
 * Returns a handler for the checker worker's requests about the current run. The handler keeps a
 * copy of the run's history between requests.
 */
export function serveRunChecks(ports: {
  readonly post: (answer: RunAnswer) => void;
}): (message: RunQuestion) => void {
  let history: readonly OperationRecord[] = [];
  return (message) => {
    switch (message.kind) {
      case 'operations':
        history = applyListDelta(history, message.delta);
        return;
      case 'write': {
        const { scenario, run, format } = message;
        const text = runText({ scenario, run, history }, format);
        ports.post({ kind: 'written', text: new Blob([text]) });
        return;
      }
      case 'check-models': {
        const { convergence, scenario } = message;
        const modelReport = explainedReportOfRun(history, scenario, convergence);
        const invariants = invariantsOfRun({ history, scenario });
        ports.post({ kind: 'report', report: { modelReport, invariants } });
      }
    }
  };
}
