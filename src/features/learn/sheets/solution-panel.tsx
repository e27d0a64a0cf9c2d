import { fragmentOf } from '../../../app/lesson/links.ts';
import { isHomework, ownSolution } from '../../../app/lesson/progress.ts';
import { Panel } from '../../../kit/panel/panel.tsx';
import { useLessonTextContext, useProgress } from '../../../views/lessons/kit.ts';
import { titleOf } from '../../../views/lessons/lesson-text.ts';
import { LessonLink } from './lesson-link.tsx';
import { NoLesson } from './no-lesson.ts';

export function SolutionPanel() {
  const context = useLessonTextContext();
  const progress = useProgress();
  const { lesson, stepIndex } = progress;
  if (!lesson) return <NoLesson />;
  if (!context) return null;
  const { lesson: text } = context.text;
  const solution = ownSolution(progress);
  return (
    <Panel title={text.solutionLink}>
      {solution ? (
        <>
          <p>
            <b>{isHomework(lesson) ? text.sendToTeacher : text.sendIfHomework}</b>
          </p>
          <LessonLink
            title={titleOf(context, lesson)}
            fragment={fragmentOf({ lesson, stepIndex }, solution)}
          />
          <p className="second">{text.solutionMeans}</p>
        </>
      ) : (
        <p>{progress.latestJudgement ? text.notSolved : context.text.task.checkingRun}</p>
      )}
    </Panel>
  );
}
