import { useLayoutEffect } from 'react';
import { showsDiagram } from '../../../app/lesson/lesson-steps.ts';
import type { LessonProgress } from '../../../app/lesson/progress.ts';
import { useShell } from '../../../kit/context.ts';

/** Gives the map a story's plain look, with pins only for the lesson's own clients. An open-ended task needs all of it. */
export function useStoryMap({ lesson, scenes, stepIndex }: LessonProgress): void {
  const { screen, words } = useShell();
  const leaderName = words.map.leader;
  useLayoutEffect(() => {
    const exercise = lesson?.steps[stepIndex]?.exercise;
    const isOpenEnded = exercise && !exercise.solution && exercise.may?.length !== 0;
    if (!lesson || isOpenEnded) return undefined;
    const actors = scenes.flatMap(({ run }) =>
      run.interventions.flatMap((one) => ('client' in one ? one.client : [])),
    );
    const clients = [...new Set([...actors, ...(exercise?.may ?? [])])];
    // Where nobody reads or writes, the replicas' values say nothing.
    const boards = clients.length === 0 && showsDiagram(lesson, stepIndex) ? [] : undefined;
    screen.setState({ storyMap: { clients, leaderName, boards } });
    return () => screen.setState({ storyMap: null });
  }, [screen, lesson, scenes, stepIndex, leaderName]);
}
