import { useState } from 'react';
import { runFile } from '../../../store/jobs/run-file.ts';
import type { WrittenFormat } from '../../../store/jobs/run-file.ts';
import { saveFile } from '../../base/save-file.ts';
import { useApp, useShell } from '../../base/context.ts';
import { QuietButton } from '../../base/buttons.tsx';
import { useHistoryCheck } from './history-check-context.ts';

const FORMATS = ['jsonl', 'edn'] as const satisfies readonly WrittenFormat[];

export function ThisRun() {
  const { app } = useShell();
  const { judge, says: text } = useHistoryCheck();
  const at = useApp((state) => state.slice.time);
  const [failed, setFailed] = useState(false);
  const write = (format: WrittenFormat, use: (file: File) => void): void => {
    setFailed(false);
    runFile(app, format)
      .then(use)
      .catch(() => setFailed(true));
  };
  return (
    <section className="judge-run">
      <h3>{text.run}</h3>
      <p className="second">{text.runMeans({ at })}</p>
      <div className="panel-buttons">
        <QuietButton onClick={() => write('jsonl', (file) => judge.check(file))}>
          {text.checkRun}
        </QuietButton>
        {FORMATS.map((format) => (
          <QuietButton
            key={format}
            onClick={() => write(format, (file) => saveFile(file.name, file))}
          >
            {text.save[format]}
          </QuietButton>
        ))}
      </div>
      {failed && <p role="alert">{text.notWritten}</p>}
    </section>
  );
}
