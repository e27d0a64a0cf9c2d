import { useLayoutEffect } from 'react';
import { showsDiagram } from '../../lesson/lesson-steps.ts';
import type { LessonProgress } from '../../lesson/progress.ts';
import { builtInLesson } from '../../lesson/talks.ts';
import { useShell } from '../../../ui/kit/context.ts';
import { useBreakpoint } from '../../../ui/kit/use-breakpoint.ts';
import { lessonAtlas } from '../../../ui/story/story-atlas.ts';

/** Gives the map a story's plain look, with pins only for the lesson's own clients. An open-ended task needs all of it. */
export function useStoryMap({ lesson, scenes, stepIndex }: LessonProgress): void {
  const { screen, words } = useShell();
  const leaderName = words.map.leader;
  const isCompact = useBreakpoint('compact');
  useLayoutEffect(() => {
    const exercise = lesson?.steps[stepIndex]?.exercise;
    const isOpenEnded = exercise && !exercise.solution && exercise.allowed?.length !== 0;
    if (!lesson || isOpenEnded) return undefined;
    const actors = scenes.flatMap(({ run }) =>
      run.interventions.flatMap((intervention) =>
        'client' in intervention ? intervention.client : [],
      ),
    );
    const clients = [...new Set([...actors, ...(exercise?.allowed ?? [])])];
    // Where nobody reads or writes, the replicas' values say nothing.
    const boards = clients.length === 0 && showsDiagram(lesson, stepIndex) ? [] : undefined;
    // An author's lesson may be about a place without a replica.
    const fit = builtInLesson(lesson.id) === lesson && {
      fitAtlas: lessonAtlas(clients, isCompact),
    };
    screen.setState({ storyMap: { clients, leaderName, boards, ...fit } });
    return () => screen.setState({ storyMap: null });
  }, [screen, lesson, scenes, stepIndex, leaderName, isCompact]);
}
