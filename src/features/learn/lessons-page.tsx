import { useState } from 'react';
import { CLASSIC_SCENES } from '../../content/classics/index.ts';
import type { Problem } from '../../engine/internal.ts';
import { textOfFile } from '../../app/persistence/documents.ts';
import { readLessonText } from '../../app/lesson/links.ts';
import { loadProblems } from '../../i18n/problems/load.ts';
import { problemText } from '../../i18n/problems.ts';
import { useActions, useShell } from '../../kit/context.ts';
import { useLazy, usePanelChunk } from '../../kit/lazy.ts';
import { Course } from './course/course.tsx';
import { LearnPage } from './learn-page.tsx';
import { lessonTextOf, titleOf } from '../../views/lessons/lesson-text.ts';
import { QuietButton } from '../../kit/buttons.tsx';
import { FileButton } from '../../kit/inputs.tsx';
import { CardButton, PageSection } from '../../kit/page.tsx';
import { Slot } from '../../kit/slot.tsx';
import { useLessonTextContext, useLessons } from '../../views/lessons/kit.ts';
import type { LessonTextProps } from '../../views/lessons/kit.ts';
import { Tick } from '../../views/lessons/tick.tsx';
import { loadCourseText } from '../../views/course/text/load.ts';

export function LessonsPage() {
  const context = useLessonTextContext();
  const lessons = useLessons();
  const actions = useActions();
  const text = usePanelChunk(loadCourseText);
  if (!context || !text) return null;
  const { menu } = context.text;
  // The opening replaces the run, so Back must be able to restore that.
  const inNewEntry = (start: () => void) => () => {
    actions.pushHistoryEntry();
    start();
  };
  return (
    <LearnPage title={menu.title}>
      <Course text={text} textContext={context} />
      <details className="course-more">
        <summary>{text.more}</summary>
        <PageSection title={menu.scenes} hint={menu.scenesMean}>
          <div className="page-cards">
            {CLASSIC_SCENES.map((lesson) => (
              <CardButton
                key={lesson.id}
                title={
                  <>
                    {titleOf(context, lesson)}{' '}
                    {lessons.finished.has(lesson) && <Tick status="met" label={text.done} />}
                  </>
                }
                hint={lessonTextOf(context, lesson, 'aim') ?? ''}
                onPress={() => lessons.start({ lesson, stepIndex: 0 })}
              />
            ))}
          </div>
          <LessonFile textContext={context} />
        </PageSection>
        <Slot name="learnSection" />
        <PageSection title={menu.opening}>
          <div className="panel-buttons learn-buttons">
            <QuietButton onClick={inNewEntry(actions.startOpening)}>{menu.replay}</QuietButton>
            <QuietButton onClick={inNewEntry(actions.startOpeningHopByHop)}>
              {menu.hops}
            </QuietButton>
          </div>
        </PageSection>
      </details>
    </LearnPage>
  );
}

function LessonFile({ textContext }: LessonTextProps) {
  const { menu } = textContext.text;
  const { store } = useShell().app;
  const lessons = useLessons();
  const [problem, setProblem] = useState<Problem | null>(null);
  const problems = useLazy(problem && loadProblems);
  const open = async (file: File): Promise<void> => {
    const text = await textOfFile(file);
    if (typeof text !== 'string') {
      store.setState({ notice: text.notice });
      return;
    }
    const read = readLessonText(text);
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
