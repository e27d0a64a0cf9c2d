/**
 * The page at the end of a course chapter. It asks the chapter's questions, and then shows the
 * score and the chapter's main point.
 */
import { useState } from 'react';
import { useStore } from 'zustand';
import { chapterNumberOf, practiceItem } from '../../content/chapters.ts';
import type { CourseChapter } from '../../content/chapters.ts';
import { isFinished } from '../../path/marks.ts';
import { continueCourse } from '../../path/navigation.ts';
import { Button, QuietButton } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { usePanelChunk } from '../../../ui/kit/lazy.ts';
import { Page } from '../../../ui/kit/page.tsx';
import { loadCourseText } from '../../path/text/load.ts';
import { useNextItemLabel } from '../../path/use-onward-label.ts';
import { useLessonTextContext } from '../../lesson/views/kit.ts';
import { InterviewQuestion } from '../interview-page.tsx';
import { startChapterQuiz, restoreChapterQuiz } from './chapter-sitting.ts';
import { QuizScore, QuizView } from './sitting-view.tsx';
import type { PracticeMessages } from './text/en.ts';
import { LessonLink } from './lesson-link.tsx';
import { generateQuestion } from './set.ts';

export function ChapterQuestions({
  text,
  chapter,
}: {
  readonly text: PracticeMessages;
  readonly chapter: CourseChapter;
}) {
  const { app } = useShell();
  const course = usePanelChunk(loadCourseText);
  const textContext = useLessonTextContext();
  const onwardLabel = useNextItemLabel();
  const drawNew = () => startChapterQuiz(app.storage, chapter);
  const [control, setControl] = useState(
    () => restoreChapterQuiz(app.storage, chapter) ?? drawNew(),
  );
  const sitting = useStore(control.store)!;
  const onLeave = (): void => app.actions.openPanel('learn');
  if (sitting.index < sitting.questions.length)
    return <QuizView text={text} sitting={sitting} control={control} onLeave={onLeave} />;
  if (!course) return null;
  const item = practiceItem(chapter.id);
  const missedTwice = sitting.questions.filter(
    (_, index) => index >= sitting.size && !sitting.answers[index]!.isRight,
  );
  const lessons = [...new Set(missedTwice.map((question) => generateQuestion(question).lesson))];
  const isChapterFinished = chapter.items.every((chapterItem) =>
    isFinished(app.storage, chapterItem),
  );
  // If the learner missed a question twice, make more practice the primary button. Continuing the
  // course remains possible.
  const Onward = lessons.length > 0 ? QuietButton : Button;
  const Again = lessons.length > 0 ? Button : QuietButton;
  const [title, point] = course.chapters[chapter.id];
  return (
    <Page
      title={course[isChapterFinished ? 'chapterDone' : 'chapter']({
        number: chapterNumberOf(item),
      })}
      introduction={title}
    >
      <div className="practice-summary chapter-end">
        <QuizScore text={text} sitting={sitting} />
        <p className="chapter-point">
          <b>{course.remember}</b> {point}
        </p>
        {textContext && (
          <InterviewQuestion textContext={textContext} questionId={chapter.interview} isInChapter />
        )}
        {lessons.length > 0 && <p>{text.end.revisit}</p>}
        {lessons.map((id) => (
          <LessonLink key={id} text={text} id={id} />
        ))}
        <div className="practice-buttons">
          <Onward onClick={() => continueCourse(app, item)}>{onwardLabel(item)}</Onward>
          <Again onClick={() => setControl(drawNew())}>{text.end.threeMore}</Again>
          <QuietButton onClick={onLeave}>{course.toCourse}</QuietButton>
        </div>
      </div>
    </Page>
  );
}
