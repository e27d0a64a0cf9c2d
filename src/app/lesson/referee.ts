import { conductIn, isReached, readingsFor } from '../../engine/index.ts';
import type { Exercise, Scene } from '../../engine/index.ts';
import type { OpenExaminer } from '../../worker/batch/client.ts';
import type { App } from '../state/app.ts';
import type { State } from '../state/state.ts';
import type { Attempt } from './progress.ts';
import { inquire } from './questions.ts';

interface Match {
  readonly app: App;
  readonly open: OpenExaminer;
  readonly exercise: Exercise;
  readonly scene: Scene;
  readonly tell: (news: Pick<Attempt, 'live' | 'solution'>) => void;
  readonly failed: () => void;
}

/** Repeatedly checks the user's run against the exercise's goal, until the returned function is called. */
export function referee({
  app: { store },
  open,
  exercise,
  scene,
  tell,
  failed,
}: Match): () => void {
  let asked: Pick<State, 'run' | 'playhead'> | null = null;
  let isWaiting = false;
  let solution: Attempt['solution'] = null;
  const names = readingsFor(exercise);
  const checkGoal = (): void => {
    const { run, playhead } = store.getState();
    if (isWaiting || (asked?.run === run && asked.playhead === playhead)) return;
    asked = { run, playhead };
    isWaiting = true;
    // Simulate until `playhead + 1`, because the user's latest intervention is scheduled 1 µs after the playhead.
    const sitting = { run, until: playhead + 1, shown: scene.shown };
    line.ask({ kind: 'read', names, sitting, before: scene.before });
  };
  const line = inquire(open, null, (answer) => {
    if (answer.kind !== 'read' || !asked) {
      failed();
      return;
    }
    isWaiting = false;
    const { readings } = answer;
    const conduct = conductIn(exercise, scene.run, asked.run);
    // The goal cannot count as reached until the step's scripted interventions have finished.
    const solves =
      asked.playhead >= scene.until && !conduct.foul && isReached(exercise.goal, readings);
    if (solution?.run !== asked.run) solution = solves ? asked : null;
    tell({ live: { readings, conduct }, solution });
    checkGoal();
  });
  const unsubscribe = store.subscribe(checkGoal);
  checkGoal();
  return () => {
    unsubscribe();
    line.close();
  };
}
