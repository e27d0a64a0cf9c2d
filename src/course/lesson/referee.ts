import {
  checkExerciseRules,
  isEqualIgnoringKeyOrder,
} from '../../formats/lesson/exercise-rules.ts';
import { isGoalReached, readingNamesForExercise } from '../model.ts';
import type { TaskWorkerFactory } from '../../engine/internal.ts';
import type { Exercise } from '../../formats/lesson/types.ts';
import type { Scene } from '../../formats/lesson/scenes.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';
import type { App } from '../../app/state/app.ts';
import type { State } from '../../app/state/state.ts';
import type { StepAttempt } from './progress.ts';
import { ignoreResultBeforeLastCrash } from './tries.ts';

interface RefereeOptions {
  readonly app: App;
  readonly openWorker: TaskWorkerFactory;
  readonly exercise: Exercise;
  readonly scene: Scene;
  readonly onJudged: (result: Pick<StepAttempt, 'latestJudgement' | 'solution'>) => void;
  readonly onError: () => void;
}

/**
 * Checks the user's run against the exercise's goal whenever the run or the playhead changes, and
 * reports each result to `onJudged`. Returns a function that stops checking.
 *
 * The checks run on a worker, one at a time. If the state changes during a check, the latest state
 * is checked next.
 */
export function watchExerciseGoal({
  app: { store },
  openWorker,
  exercise,
  scene,
  onJudged,
  onError,
}: RefereeOptions): () => void {
  let asked: Pick<State, 'run' | 'playhead'> | null = null;
  let isWaiting = false;
  let hasChosen = false;
  let solution: StepAttempt['solution'] = null;
  const names = readingNamesForExercise(exercise);
  const runner = createTaskRunner({ openWorker, keepAlive: true });
  const checkGoal = (): void => {
    const { run, playhead } = store.getState();
    if (isWaiting || (asked?.run === run && asked.playhead === playhead)) return;
    asked = { run, playhead };
    isWaiting = true;
    // Simulate until `playhead + 1`, because the user's latest intervention is scheduled 1 µs after the playhead.
    const moment = { run, until: playhead + 1, shown: scene.shown };
    runner.start(
      'lessonReadings',
      [{ readingNames: names, moment, previousMoment: scene.before }],
      {
        onResult: (measured) => {
          // Ignore a result for a run that is no longer shown. Otherwise it could wrongly end the
          // learner's next attempt.
          if (store.getState().run !== run) return;
          const readings = ignoreResultBeforeLastCrash(exercise, run, measured);
          const conduct = checkExerciseRules(exercise, scene.run, run);
          // The goal cannot count as reached until the step's scripted interventions have finished.
          const solves =
            playhead >= scene.until && !conduct.foul && isGoalReached(exercise.goal, readings);
          if (solution?.run !== run) solution = solves ? { run, playhead } : null;
          hasChosen ||=
            !conduct.foul &&
            conduct.interventionCount === 0 &&
            !isEqualIgnoringKeyOrder(run, scene.run);
          const isTried = playhead >= scene.until && (hasChosen || conduct.interventionCount > 0);
          onJudged({ latestJudgement: { readings, conduct, isTried }, solution });
        },
        onDone: () => {
          isWaiting = false;
          checkGoal();
        },
        onError,
      },
    );
  };
  const unsubscribe = store.subscribe(checkGoal);
  checkGoal();
  return () => {
    unsubscribe();
    runner.stop();
  };
}
