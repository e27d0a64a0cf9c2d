/**
 * Plays the simulated runs (scenes) of a practice question in a small, separate instance of the
 * app, so that the user's own run is not affected.
 */
import { createFigureApp } from '../../figure/run/figure-run.ts';
import type { FigurePorts } from '../../figure/run/figure-run.ts';
import type { Step } from '../../../app/player/script.ts';
import type { App } from '../../../app/state/app.ts';
import type { State } from '../../../app/state/state.ts';
import { ASKED_AT, endOf, requestsEndOf, runOf } from './scene.ts';
import type { Scene } from './scene.ts';

/**
 * The playback speeds, in simulated seconds per real second. A request takes up to two real
 * seconds, and so does the convergence after a repair.
 */
const REQUEST_SPEED = 0.15;
const REPAIR_SPEED = 1.5;

export class Playback {
  readonly app: App;

  constructor(ports: FigurePorts) {
    this.app = createFigureApp(ports);
  }

  /**
   * Shows the scene just before its first request. The `answer` prompt keeps the map from marking
   * the replicas that would refuse, which would give away the answer.
   */
  ask(scene: Scene): void {
    this.perform([{ id: 'ask', start: { run: runOf(scene), at: ASKED_AT }, prompt: 'answer' }]);
  }

  play(scene: Scene): void {
    if (this.app.store.getState().reducedMotion) return this.showEnd(scene);
    const run = runOf(scene);
    const part = (id: string, from: number, at: number, speed: number): Step => ({
      id,
      start: { run, at: from },
      until: { at },
      pauseMs: at === endOf(scene) ? Infinity : 0,
      onEnter: () => this.app.actions.setSpeed(speed),
    });
    this.perform([
      part('requests', ASKED_AT, requestsEndOf(scene), REQUEST_SPEED),
      ...(endOf(scene) > requestsEndOf(scene)
        ? [part('repair', requestsEndOf(scene), endOf(scene), REPAIR_SPEED)]
        : []),
    ]);
  }

  showEnd(scene: Scene): void {
    this.perform([
      { id: 'end', start: { run: runOf(scene), at: endOf(scene) }, pauseMs: Infinity },
    ]);
  }

  private perform(steps: readonly Step[]): void {
    this.app.player.play({ kind: 'lesson', id: 'practice', inputMode: 'locked', steps });
  }
}

/** Returns true once the playback shows the end of the scene. */
export const isAtEnd = ({ guided, summary, seekStatus }: State, scene: Scene): boolean =>
  guided?.phase === 'done' && seekStatus === null && summary.time >= endOf(scene);
