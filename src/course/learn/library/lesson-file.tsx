import { useState } from 'react';
import type { Problem } from '../../../engine/internal.ts';
import { readFileText } from '../../../app/persistence/documents.ts';
import { parseLessonFile } from '../../lesson/links.ts';
import { loadProblemMessages } from '../../../ui/text/problems/load.ts';
import { problemText } from '../../../ui/text/problems.ts';
import { useShell } from '../../../ui/kit/context.ts';
import { useLazy } from '../../../ui/kit/lazy.ts';
import { FileButton } from '../../../ui/kit/inputs.tsx';
import { useLessonController } from '../../lesson/views/kit.ts';
import type { LessonTextProps } from '../../lesson/views/kit.ts';

/** A button that opens a lesson from a file, and reports why the file is invalid if it is. */
export function OpenLessonFileButton({ textContext }: LessonTextProps) {
  const { menu } = textContext.text;
  const { store } = useShell().app;
  const lessons = useLessonController();
  const [problem, setProblem] = useState<Problem | null>(null);
  const problems = useLazy(problem && loadProblemMessages);
  const open = async (file: File): Promise<void> => {
    const text = await readFileText(file);
    if (typeof text !== 'string') {
      store.setState({ notice: text.notice });
      return;
    }
    const read = parseLessonFile(text);
    if (read.ok) lessons.startFromFile(read.value);
    else setProblem(read.problem);
  };
  return (
    <>
      <FileButton onFile={open}>{menu.file}</FileButton>
      <p role="alert">
        {problem &&
          problems &&
          `${menu.notALesson} ${problemText(problems, { ...problem, field: problem.path })} (${problems.line({ line: String(problem.parameters['line']) })})`}
      </p>
    </>
  );
}
