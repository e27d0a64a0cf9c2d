import { useStore } from 'zustand';
import { submissionsProblemText } from './formats/results.ts';
import { Button, QuietButton } from '../../ui/kit/buttons.tsx';
import { useShell } from '../../ui/kit/context.ts';
import { FileButton } from '../../ui/kit/inputs.tsx';
import type { HomeworkTextProps } from './props.ts';
import { getHomeworkController } from './state.ts';

export function SubmissionLinksForm({ text }: Pick<HomeworkTextProps, 'text'>) {
  const homework = getHomeworkController(useShell().app);
  const { task, pasted, grading } = useStore(homework.store);
  const isRunning = grading.status === 'running';
  return (
    <div className="homework-links">
      <label className="field">
        {text.links.paste}
        <textarea
          rows={4}
          wrap="off"
          spellCheck={false}
          value={pasted}
          onChange={({ target }) => homework.store.setState({ pasted: target.value })}
        />
      </label>
      <div className="panel-buttons">
        <Button
          disabled={!task}
          onClick={() =>
            isRunning ? homework.stop({ ...grading, status: 'stopped' }) : homework.grade(pasted)
          }
        >
          {isRunning ? text.links.stop : text.links.grade}
        </Button>
        {grading.status === 'stopped' && (
          <QuietButton onClick={() => homework.gradeRemaining(grading.submissions)}>
            {text.links.resume}
          </QuietButton>
        )}
        <FileButton
          accept=".csv,.xlsx,.tsv,.txt,text/csv"
          onFile={(file) => homework.gradeFile(file)}
        >
          {text.links.file}
        </FileButton>
        {'total' in grading && (
          <label>
            <progress value={grading.done} max={grading.total} /> {text.links.progress(grading)}
          </label>
        )}
      </div>
      {(grading.status === 'failed' || grading.status === 'unreadable') && (
        <p role="alert">{text.problems[grading.status]}</p>
      )}
      {grading.status === 'refused' && (
        <>
          <p role="alert">{submissionsProblemText(text, grading.problem)}</p>
          {grading.problem.kind === 'whichColumn' && (
            <div className="panel-buttons">
              {grading.problem.columns.map(({ number, heading }) => (
                <QuietButton
                  key={number}
                  onClick={() => homework.grade(grading.list, String(number))}
                >
                  {heading || number}
                </QuietButton>
              ))}
            </div>
          )}
        </>
      )}
    </div>
  );
}
