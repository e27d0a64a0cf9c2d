/** Has workers grade the open lesson: its captions, its predictions and the learner's attempts at its exercises. */
import { createStore } from 'zustand/vanilla';
import { isAlike, isSound, scenesOf } from '../../engine/index.ts';
import type { Lesson, ProofWorld, Run } from '../../engine/index.ts';
import type { OpenTaskWorker } from '../../engine/internal.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';
import type { App } from '../state/app.ts';
import { CLOSED, UNTRIED, stepOf } from './progress.ts';
import type { Grading, Unplayable } from './progress.ts';
import { referee } from './referee.ts';
import type { Stop } from './talks.ts';

export class Grader {
  readonly store = createStore<Grading>(() => CLOSED);
  readonly openWorker: OpenTaskWorker;
  /** An answer to the proof exercise that came in a link. It is tried as soon as the exercise is graded. */
  linkedAnswer: Run | null = null;
  private readonly app: App;
  private readonly onUnplayable: () => void;
  private stopLessonTask: (() => void) | null = null;
  private stopStepTasks: (() => void)[] = [];

  constructor(app: App, openWorker: OpenTaskWorker, onUnplayable: () => void) {
    this.app = app;
    this.openWorker = openWorker;
    this.onUnplayable = onUnplayable;
  }

  private get state(): Grading {
    return this.store.getState();
  }

  beginAttempt({ lesson, step }: Stop, talk: number): void {
    this.endAttempt();
    if (lesson !== this.state.lesson || this.state.unplayable) this.gradeSteps(lesson);
    this.store.setState({ ...UNTRIED, step, talk });
  }

  /** Call once the step has played. */
  judgeAttempt(): void {
    const { app, openWorker, store } = this;
    const { exercise } = stepOf(this.state)!;
    if (!exercise || exercise.answers) return this.tryOtherSeeds();
    const scene = this.state.scenes[this.state.step]!;
    this.stopStepTasks.push(
      referee({
        app,
        openWorker,
        exercise,
        scene,
        onJudged: store.setState,
        onError: this.onError,
      }),
    );
  }

  tryAllSettings(): void {
    const { lesson, step, cells } = this.state;
    if (!lesson || cells) return;
    this.store.setState({ cells: [] });
    this.stepRunner().start('lessonSettings', [{ lesson, step }], {
      onResult: (cell) => this.store.setState({ cells: [...(this.state.cells ?? []), cell] }),
      onError: this.onError,
    });
  }

  /**
   * Tests the learner's answer to the CAP proof exercise by playing one of two runs: with a payment (`pays`) or
   * without. By default, plays a run that refutes the answer, if there is one.
   */
  tryProofAnswer(position: number, pays?: boolean): void {
    const { marks, step, tried } = this.state;
    const { worlds } = marks[step]!.desk!.judged[position]!;
    const isMeant =
      pays === undefined
        ? (one: ProofWorld) => !isSound(one)
        : (one: ProofWorld) => one.pays === pays;
    const world = worlds.find(isMeant) ?? worlds[0]!;
    this.store.setState({ tried: [...tried.filter((one) => one !== position), position], world });
    this.app.player.playExcerpt({ run: world.run, at: world.from }, world.until);
  }

  refuse(unplayable: Unplayable): void {
    this.stopTasks();
    this.store.setState({ unplayable });
    this.onUnplayable();
  }

  close(): void {
    this.stopTasks();
    this.store.setState(CLOSED, true);
  }

  private readonly onError = (): void => this.refuse({ kind: 'failed' });

  private gradeSteps(lesson: Lesson): void {
    this.stopTasks();
    this.store.setState({ ...CLOSED, lesson, scenes: scenesOf(lesson) });
    const runner = createTaskRunner({ openWorker: this.openWorker });
    this.stopLessonTask = runner.stop;
    runner.start('lessonSteps', [lesson], {
      onResult: (marked, _, step) => {
        this.store.setState({ marks: [...this.state.marks, marked] });
        if (lesson.steps[step]!.bet && marked.right.length !== 1)
          this.refuse({ kind: 'bet', step, marked });
        else if (step === this.state.step) {
          if (this.app.store.getState().guided?.phase === 'done') this.tryOtherSeeds();
          this.tryLinkedAnswer();
        }
      },
      onError: this.onError,
    });
  }

  private tryLinkedAnswer(): void {
    const { linkedAnswer } = this;
    const judged = this.state.marks[this.state.step]?.desk?.judged;
    if (!linkedAnswer || !judged) return;
    this.linkedAnswer = null;
    for (const [position, { worlds }] of judged.entries()) {
      const world = worlds.find(({ run }) => isAlike(run, linkedAnswer));
      if (world) return this.tryProofAnswer(position, world.pays);
    }
  }

  /** Counts the seeds under which the step's prediction has the same answer. */
  private tryOtherSeeds(): void {
    const { lesson, step, marks } = this.state;
    const correctOption = marks[step]?.right[0];
    if (!lesson || correctOption === undefined) return;
    this.stepRunner().start('lessonSeeds', [{ lesson, step, correctOption }], {
      onResult: (seeds) => this.store.setState({ seeds }),
      // The lesson can go on without this remark.
      onError: () => undefined,
    });
  }

  private stepRunner(): ReturnType<typeof createTaskRunner> {
    const runner = createTaskRunner({ openWorker: this.openWorker });
    this.stopStepTasks.push(runner.stop);
    return runner;
  }

  private endAttempt(): void {
    this.linkedAnswer = null;
    for (const stop of this.stopStepTasks.splice(0)) stop();
  }

  private stopTasks(): void {
    this.stopLessonTask?.();
    this.endAttempt();
  }
}
