/**
 * Grades the open lesson, using background workers. All results are published in `store`.
 *
 * When a lesson opens, one worker simulates all of its steps. This yields the numbers for the
 * captions, and the right answer to each prediction question.
 *
 * Other workers belong to the current step, and are stopped when the step changes. Such a worker
 * does one of three jobs:
 * - It checks the learner's run against the exercise's goal (see referee.ts).
 * - It tries all settings.
 * - It rechecks a prediction with other seeds.
 */
import { createStore } from 'zustand/vanilla';
import { isEqualIgnoringKeyOrder } from '../../formats/lesson/exercise-rules.ts';
import { isConsistentAndAvailable } from '../model.ts';
import { scenesOf, solutionScene } from '../../formats/lesson/scenes.ts';
import type { Run, TaskWorkerFactory } from '../../engine/internal.ts';
import type { Lesson } from '../../formats/lesson/types.ts';
import type { ProofExecution } from '../model.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';
import type { App } from '../../app/state/app.ts';
import { NO_LESSON_OPEN, EMPTY_STEP_ATTEMPT, currentLessonStep } from './progress.ts';
import type { LessonGradingState, UnplayableReason } from './progress.ts';
import { watchExerciseGoal } from './referee.ts';
import { isOffTrack, hasAttemptFailed, exercisePauseAtPlayhead } from './tries.ts';
import type { LessonStepRef } from './talks.ts';

export class LessonGrader {
  readonly store = createStore<LessonGradingState>(() => NO_LESSON_OPEN);
  readonly openWorker: TaskWorkerFactory;
  /**
   * A run that came from a shared link, and that encodes an answer to the CAP proof exercise. The
   * answer is played as soon as the step's results are available.
   */
  answerFromLink: Run | null = null;
  private readonly app: App;
  private readonly onUnplayable: () => void;
  private stopLessonTask: (() => void) | null = null;
  private stopStepTasks: (() => void)[] = [];

  constructor(app: App, openWorker: TaskWorkerFactory, onUnplayable: () => void) {
    this.app = app;
    this.openWorker = openWorker;
    this.onUnplayable = onUnplayable;
  }

  private get state(): LessonGradingState {
    return this.store.getState();
  }

  beginAttempt({ lesson, stepIndex }: LessonStepRef, talkMinutes: number): void {
    this.endAttempt();
    if (lesson !== this.state.lesson || this.state.refusalReason) this.gradeSteps(lesson);
    this.store.setState({ ...EMPTY_STEP_ATTEMPT, stepIndex, talkMinutes });
  }

  /**
   * Starts judging the learner's run against the goal of the step's exercise. If the step has no
   * such exercise, rechecks the step's prediction with other seeds instead. Call this once the step
   * has finished playing.
   */
  judgeAttempt(): void {
    const { app, openWorker, store } = this;
    const { exercise } = currentLessonStep(this.state)!;
    if (!exercise || exercise.capProof) return this.tryOtherSeeds();
    const scene = this.state.scenes[this.state.stepIndex]!;
    this.stopStepTasks.push(
      watchExerciseGoal({
        app,
        openWorker,
        exercise,
        scene,
        onJudged: store.setState,
        onError: this.onError,
      }),
    );
  }

  /**
   * Prepares for the learner's next action, and must be called before that action is applied. If
   * the attempt has failed, resets the exercise. This waits until now so that the failure and its
   * explanation stay on screen. Otherwise, if the exercise has paused playback, resumes it.
   */
  beforeAction(): void {
    const { store } = this.app;
    if (hasAttemptFailed(this.state)) this.startNewTry();
    else if (exercisePauseAtPlayhead(this.state, store.getState()))
      store.setState({ playing: true });
  }

  /**
   * Resets the exercise before a hint is shown, if the learner has gone wrong. An attempt with a
   * pending request is left alone, because it has not failed yet.
   */
  beforeHint(): void {
    const { phones } = this.app.store.getState().summary;
    const isUnderWay = phones.some(({ lastOperation }) => lastOperation?.outcome === null);
    if (!isUnderWay && isOffTrack(this.state)) this.startNewTry();
  }

  private startNewTry(): void {
    const { run, until } = this.state.scenes[this.state.stepIndex]!;
    this.store.setState({ latestJudgement: null });
    this.app.actions.showRun(run, until);
  }

  /**
   * Plays the exercise's solution or, if it has none, tries every possible choice. Returns false if
   * there is nothing new to show.
   */
  showSolution(): boolean {
    const { scenes, stepIndex, stepResults, shownSolution, settingsOutcomes } = this.state;
    const exercise = currentLessonStep(this.state)?.exercise;
    if (!exercise || shownSolution) return false;
    const scene = solutionScene(exercise, scenes[stepIndex]!);
    const answers = stepResults[stepIndex]?.desk?.judged;
    if (scene) {
      this.store.setState({
        shownSolution: scene,
        solution: null,
        latestJudgement: null,
        wasAnswerShown: true,
      });
      this.app.player.playExcerpt({ run: scene.run, at: scene.from }, scene.until);
    } else if (answers) {
      this.store.setState({ triedAnswerIndexes: [...answers.keys()], wasAnswerShown: true });
      // Choose which reply to play. The proof has two runs (`worlds`), with and without a payment.
      // The lesson has already shown that replying with the old balance fails. So play the opposite
      // reply, which works with the payment but fails without it.
      const guess = answers.findIndex(({ worlds }) =>
        worlds.every((world) => isConsistentAndAvailable(world) === world.pays),
      );
      this.tryProofAnswer(Math.max(0, guess));
    } else if (exercise.settings && !settingsOutcomes) {
      this.store.setState({ wasAnswerShown: true });
      this.tryAllSettings();
      // Open the table of results only in presenter view, where the next click of the remote closes
      // it again. On a phone, the table would cover the main button.
      if (this.app.store.getState().isPresenterPaced && !this.app.player.isStepping)
        this.app.actions.openPanel('cells');
    } else return false;
    return true;
  }

  tryAllSettings(): void {
    const { lesson, stepIndex, settingsOutcomes } = this.state;
    if (!lesson || settingsOutcomes) return;
    this.store.setState({ settingsOutcomes: [] });
    this.stepRunner().start('lessonSettings', [{ lesson, stepIndex }], {
      onResult: (cell) =>
        this.store.setState({ settingsOutcomes: [...(this.state.settingsOutcomes ?? []), cell] }),
      onError: this.onError,
    });
  }

  /**
   * Tests the learner's answer to the CAP proof exercise by playing a run. `pays` selects the run
   * with a payment or the run without one. If `pays` is omitted, a run that refutes the answer is
   * played, if there is one.
   */
  tryProofAnswer(position: number, pays?: boolean): void {
    const { stepResults, stepIndex, triedAnswerIndexes } = this.state;
    const { worlds } = stepResults[stepIndex]!.desk!.judged[position]!;
    const isMeant =
      pays === undefined
        ? (world: ProofExecution) => !isConsistentAndAvailable(world)
        : (world: ProofExecution) => world.pays === pays;
    const shownProofRun = worlds.find(isMeant) ?? worlds[0]!;
    this.store.setState({
      triedAnswerIndexes: [...triedAnswerIndexes.filter((index) => index !== position), position],
      shownProofRun,
    });
    this.app.player.playExcerpt(
      { run: shownProofRun.run, at: shownProofRun.from },
      shownProofRun.until,
    );
  }

  /** Stops grading and reports that the lesson cannot be played. */
  refuse(refusalReason: UnplayableReason): void {
    this.stopTasks();
    this.store.setState({ refusalReason });
    this.onUnplayable();
  }

  close(): void {
    this.stopTasks();
    this.store.setState(NO_LESSON_OPEN, true);
  }

  private readonly onError = (): void => this.refuse({ kind: 'failed' });

  private gradeSteps(lesson: Lesson): void {
    this.stopTasks();
    this.store.setState({ ...NO_LESSON_OPEN, lesson, scenes: scenesOf(lesson) });
    const runner = createTaskRunner({ openWorker: this.openWorker });
    this.stopLessonTask = runner.stop;
    runner.start('lessonSteps', [lesson], {
      onResult: (result, _, stepIndex) => {
        this.store.setState({ stepResults: [...this.state.stepResults, result] });
        if (lesson.steps[stepIndex]!.bet && result.right.length !== 1)
          this.refuse({ kind: 'bet', stepIndex, result });
        else if (stepIndex === this.state.stepIndex) {
          if (this.app.store.getState().guided?.phase === 'done') this.tryOtherSeeds();
          this.tryLinkedAnswer();
        }
      },
      onError: this.onError,
    });
  }

  private tryLinkedAnswer(): void {
    const { answerFromLink } = this;
    const judged = this.state.stepResults[this.state.stepIndex]?.desk?.judged;
    if (!answerFromLink || !judged) return;
    this.answerFromLink = null;
    for (const [position, { worlds }] of judged.entries()) {
      const world = worlds.find(({ run }) => isEqualIgnoringKeyOrder(run, answerFromLink));
      if (world) return this.tryProofAnswer(position, world.pays);
    }
  }

  /** Counts the seeds under which the step's prediction has the same answer. */
  private tryOtherSeeds(): void {
    const { lesson, stepIndex, stepResults } = this.state;
    const correctOption = stepResults[stepIndex]?.right[0];
    if (!lesson || correctOption === undefined) return;
    if (lesson.steps[stepIndex]!.bet?.answer !== undefined) return;
    this.stepRunner().start('lessonSeeds', [{ lesson, stepIndex, correctOption }], {
      onResult: (otherSeedResults) => this.store.setState({ otherSeedResults }),
      // Ignore errors. The results for other seeds are optional, and the lesson can continue
      // without them.
      onError: () => undefined,
    });
  }

  private stepRunner(): ReturnType<typeof createTaskRunner> {
    const runner = createTaskRunner({ openWorker: this.openWorker });
    this.stopStepTasks.push(runner.stop);
    return runner;
  }

  private endAttempt(): void {
    this.answerFromLink = null;
    for (const stop of this.stopStepTasks.splice(0)) stop();
  }

  private stopTasks(): void {
    this.stopLessonTask?.();
    this.endAttempt();
  }
}
