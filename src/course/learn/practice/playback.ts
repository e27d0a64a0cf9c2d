/**
 * Plays the simulated runs (scenes) of a practice question in a small, separate instance of the
 * app, so that the user's own run is not affected.
 */
import { createFigureApp } from '../../figure/run/figure-app.ts';
import type { FigurePorts } from '../../figure/run/figure-app.ts';
import type { ScriptStep } from '../../../app/player/script.ts';
import type { App } from '../../../app/state/app.ts';
import type { State } from '../../../app/state/state.ts';
import { FIRST_REQUEST_AT, sceneEndTime, requestsEndTime, runOfScene } from './scene.ts';
import type { PracticeScene } from './scene.ts';

/**
 * The playback speeds, in simulated seconds per real second. They make a request take up to two
 * real seconds, and likewise the replicas' convergence after a partition is repaired.
 */
const REQUEST_SPEED = 0.15;
const REPAIR_SPEED = 1.5;

export class QuestionPlayback {
  readonly app: App;

  constructor(ports: FigurePorts) {
    this.app = createFigureApp(ports);
  }

  /**
   * Shows the scene just before its first request. The map would normally mark the replicas that
   * are going to refuse, and so give away the answer. Setting the prompt to `answer` switches those
   * marks off.
   */
  ask(scene: PracticeScene): void {
    this.perform([
      { id: 'ask', start: { run: runOfScene(scene), at: FIRST_REQUEST_AT }, prompt: 'answer' },
    ]);
  }

  play(scene: PracticeScene): void {
    if (this.app.store.getState().reducedMotion) return this.showEnd(scene);
    const run = runOfScene(scene);
    const part = (id: string, from: number, at: number, speed: number): ScriptStep => ({
      id,
      start: { run, at: from },
      until: { at },
      pauseMs: at === sceneEndTime(scene) ? Infinity : 0,
      onEnter: () => this.app.actions.setSpeed(speed),
    });
    this.perform([
      part('requests', FIRST_REQUEST_AT, requestsEndTime(scene), REQUEST_SPEED),
      ...(sceneEndTime(scene) > requestsEndTime(scene)
        ? [part('repair', requestsEndTime(scene), sceneEndTime(scene), REPAIR_SPEED)]
        : []),
    ]);
  }

  showEnd(scene: PracticeScene): void {
    this.perform([
      { id: 'end', start: { run: runOfScene(scene), at: sceneEndTime(scene) }, pauseMs: Infinity },
    ]);
  }

  private perform(steps: readonly ScriptStep[]): void {
    this.app.player.play({ kind: 'lesson', id: 'practice', inputMode: 'locked', steps });
  }
}

/** Returns true once the playback shows the end of the scene. */
export const isSceneAtEnd = (
  { guided, summary, seekStatus }: State,
  scene: PracticeScene,
): boolean =>
  guided?.phase === 'done' && seekStatus === null && summary.time >= sceneEndTime(scene);
