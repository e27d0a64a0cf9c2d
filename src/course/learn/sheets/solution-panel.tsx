import { useMemo } from 'react';
import { fragmentOf } from '../../lesson/links.ts';
import { isHomework, ownSolution } from '../../lesson/progress.ts';
import { useApp, useShell } from '../../../ui/kit/context.ts';
import { Panel } from '../../../ui/kit/panel/panel.tsx';
import { useLessonTextContext, useProgress } from '../../lesson/views/kit.ts';
import { titleOf } from '../../lesson/views/lesson-text.ts';
import { LessonLink } from './lesson-link.tsx';
import { NoLesson } from './no-lesson.ts';

/**
 * A panel with a link to the learner's solution of an exercise, for sharing it or handing it in as
 * homework.
 */
export function SolutionPanel() {
  const context = useLessonTextContext();
  const progress = useProgress();
  const { store } = useShell().app;
  const run = useApp((state) => state.run);
  // Read the playhead only when the run changes, so that the link stays the same while the user
  // copies it, even during playback.
  const attempt = useMemo(() => ({ run, playhead: store.getState().playhead }), [store, run]);
  const { lesson, stepIndex, shownSolution, latestJudgement } = progress;
  if (!lesson) return <NoLesson />;
  if (!context) return null;
  const { lesson: text } = context.text;
  const solution = ownSolution(progress);
  return (
    <Panel title={isHomework(lesson) ? text.handIn : text.solutionLink}>
      {(solution ?? latestJudgement) ? (
        <>
          {!solution && <p>{text.notSolved}</p>}
          <p>
            <b>{isHomework(lesson) ? text.sendToTeacher : text.sendIfHomework}</b>
          </p>
          <LessonLink
            title={titleOf(context, lesson)}
            fragment={fragmentOf(
              { lesson, stepIndex },
              shownSolution ? null : (solution ?? attempt),
            )}
          />
          <p className="second">{text.solutionMeans}</p>
        </>
      ) : (
        <p>{context.text.task.checkingRun}</p>
      )}
    </Panel>
  );
}
