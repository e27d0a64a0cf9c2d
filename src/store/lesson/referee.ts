/** Holds the run on screen against an exercise's goal, again whenever it has changed or gone on. */
import { conductIn, isReached, readingsFor } from '../../engine/index.ts';
import type { Exercise, Scene } from '../../engine/index.ts';
import type { OpenExaminer } from '../../worker/trial/client.ts';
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

/** Until the returned function is called. One question at a time: a slow device is asked less often. */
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
  const look = (): void => {
    const { run, playhead } = store.getState();
    if (isWaiting || (asked?.run === run && asked.playhead === playhead)) return;
    asked = { run, playhead };
    isWaiting = true;
    // An act that was just made is a microsecond ahead of the moment on screen.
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
    // Before the step's own acts are over, too little has happened to judge.
    const solves =
      asked.playhead >= scene.until && !conduct.foul && isReached(exercise.goal, readings);
    if (solution?.run !== asked.run) solution = solves ? asked : null;
    tell({ live: { readings, conduct }, solution });
    look();
  });
  const unsubscribe = store.subscribe(look);
  look();
  return () => {
    unsubscribe();
    line.close();
  };
}
