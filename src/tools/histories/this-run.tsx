import { useState } from 'react';
import { exportHistoryFile } from '../../app/jobs/run-file.ts';
import { useApp, useShell } from '../../ui/kit/context.ts';
import { QuietButton } from '../../ui/kit/buttons.tsx';
import { useHistoryCheck } from './use-history-check.ts';

/** Offers to check the history of the simulation that is currently open, instead of a file. */
export function CheckCurrentRunSection() {
  const { app } = useShell();
  const { historyCheck, text } = useHistoryCheck();
  const checkedUntil = useApp((state) => state.summary.time);
  const [failed, setFailed] = useState(false);
  const check = (): void => {
    setFailed(false);
    exportHistoryFile(app, 'jsonl')
      .then((file) => historyCheck.check(file))
      .catch(() => setFailed(true));
  };
  return (
    <section className="judge-run">
      <h3>{text.run}</h3>
      <p className="second">{text.runMeans({ checkedUntil })}</p>
      <div className="panel-buttons">
        <QuietButton onClick={check}>{text.checkRun}</QuietButton>
      </div>
      {failed && <p role="alert">{text.notWritten}</p>}
    </section>
  );
}
