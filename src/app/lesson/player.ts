/** Plays a lesson: loads each step's run, plays it to the step's end and has a worker grade it. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { isSameRun, isAlike, isSound, parseLesson, scenesOf } from '../../engine/index.ts';
import type { Lesson, LessonStep, Parsed, Run, Scene, ProofWorld } from '../../engine/index.ts';
import type { OpenTaskWorker } from '../../engine/internal.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';
import { openTaskWorker } from '../../worker/tasks/open-worker.ts';
import { OPENING_SCENARIO } from '../run/first-run.ts';
import type { App } from '../state/app.ts';
import type { LessonPlace, State } from '../state/state.ts';
import { Finished } from './finished.ts';
import { CLOSED, UNTRIED, stepOf } from './progress.ts';
import type { LessonProgress, Unplayable } from './progress.ts';
import { referee } from './referee.ts';
import { NUMBERED, builtInLesson, closingPanel, stopsOf } from './talks.ts';
import type { Stop } from './talks.ts';
import { perApp } from '../state/per-app.ts';

function lessonAt({ of }: LessonPlace): Parsed<Lesson> {
  if (typeof of !== 'string') return parseLesson(of);
  const value = builtInLesson(of);
  const parameters = { what: 'lesson', id: of.slice(0, 40) };
  const problem = { kind: 'unknown-reference', path: 'lesson', parameters } as const;
  return value ? { ok: true, value } : { ok: false, problem };
}

export const lessonPlaceOf = (lesson: Lesson, step: number, talk = 0): LessonPlace => ({
  of: builtInLesson(lesson.id) === lesson ? lesson.id : lesson,
  step,
  talk,
});

/** True if the step only shows text and leaves the run unchanged. */
const isRemark = (step: LessonStep): boolean =>
  !(step.plays || step.again || step.run || step.bet || step.exercise || step.starts);

/** True if this step starts automatically once the learner has done what the previous step asked for. */
const follows = (step: LessonStep): boolean =>
  step.gate ? !(step.again || step.run || step.bet) : isRemark(step) && step.holds !== undefined;

/** True if the lesson step needs playback. False for an exercise that allows nothing but a mode change. */
const needsTime = ({ exercise }: LessonStep): boolean =>
  exercise?.may?.some((free) => free !== 'rule') ?? true;

export class Player {
  readonly store: StoreApi<LessonProgress> = createStore<LessonProgress>(() => CLOSED);
  readonly open: OpenTaskWorker;
  readonly finished: Finished;
  private readonly app: App;
  /** The lesson and step being played. If the app state differs from this, the user has navigated elsewhere. */
  private place: LessonPlace | null = null;
  private endWalk: (() => void) | null = null;
  private cleanups: (() => void)[] = [];
  private madeOf: Pick<State, 'run' | 'playhead'> | null = null;
  /** An answer to the CAP proof exercise, received in a share link and held until the exercise is ready. */
  private sent: Run | null = null;
  /** True while the player itself updates the app, so that `onAppChange` ignores the change. */
  private isActing = false;

  constructor(app: App, open: OpenTaskWorker) {
    this.app = app;
    this.open = open;
    this.finished = new Finished(app.storage);
    app.store.subscribe((now, before) => this.onAppChange(now, before));
    queueMicrotask(() => this.syncWithApp());
  }

  private get now(): LessonProgress {
    return this.store.getState();
  }

  private get scene(): Scene {
    return this.now.scenes[this.now.step]!;
  }

  /** Starts a lesson with a new history entry, so the browser's Back returns to the previous screen. */
  start({ lesson, step }: Stop, talk = 0): void {
    if (this.app.store.getState().lesson === null) this.app.actions.openScenario(OPENING_SCENARIO);
    else this.app.actions.pushHistoryEntry();
    this.app.actions.openPanel(null);
    this.loadLesson(lesson, talk);
    this.go(step);
  }

  /** Previews a lesson that the user is writing. Saves the run and playhead, so that leaving can restore them. */
  tryOut(lesson: Lesson): void {
    const { run, playhead } = this.app.store.getState();
    this.start({ lesson, step: 0 });
    this.madeOf = { run, playhead };
  }

  /** Leaves the lesson but keeps its run on screen. If it was a draft being previewed, reopens the editor. */
  leave(): void {
    const { madeOf, app } = this;
    app.actions.pushHistoryEntry();
    app.store.setState({ lesson: null, stopAt: null, notice: null, playheadBeforeRewind: null });
    if (!madeOf) return;
    app.actions.showRun(madeOf.run, madeOf.playhead);
    app.actions.openPanel('maker');
  }

  choose(option: number): void {
    const isOpen = this.now.phase === 'waiting' && stepOf(this.now)?.bet?.options[option];
    if (isOpen) this.store.setState({ chosen: option });
  }

  /** The next (1) or previous (-1) step, or null if there is none. */
  beside(direction: 1 | -1): Stop | null {
    const { lesson, step, talk } = this.now;
    if (!lesson) return null;
    const stops = stopsOf(talk);
    const here = stops.findIndex((stop) => stop.lesson === lesson && stop.step === step);
    if (here >= 0) return stops[here + direction] ?? null;
    if (lesson.steps[step + direction]) return { lesson, step: step + direction };
    if (closingPanel(lesson, talk) === 'recap') return null;
    const next =
      direction > 0 && NUMBERED.includes(lesson) && NUMBERED[NUMBERED.indexOf(lesson) + 1];
    return next ? { lesson: next, step: 0 } : null;
  }

  /** The primary button: starts a waiting step, skips to the end of a playing one, or goes to the next step. */
  on(): void {
    const { phase, lesson, unplayable } = this.now;
    if (!lesson || unplayable) this.leave();
    else if (phase === 'waiting') this.play();
    else if (phase === 'playing') this.app.actions.seekAndPause(this.scene.until);
    else this.move(1);
  }

  back(): void {
    if (!this.now.unplayable) this.move(-1);
  }

  again(): void {
    this.go(this.now.step);
  }

  trySpace(): void {
    const { lesson, step, cells } = this.now;
    if (!lesson || cells) return;
    this.store.setState({ cells: [] });
    const runner = createTaskRunner({ openWorker: this.open });
    runner.start('lessonSettings', [{ lesson, step }], {
      onResult: (cell) => this.store.setState({ cells: [...(this.now.cells ?? []), cell] }),
      onError: () => this.refuse({ kind: 'failed' }),
    });
    this.cleanups.push(runner.stop);
  }

  /**
   * Tests the learner's answer to the CAP proof exercise by playing one of two runs: with a payment (`pays`) or
   * without. By default, plays a run that refutes the answer, if there is one.
   */
  answer(position: number, pays?: boolean): void {
    const { marks, step, tried } = this.now;
    const { worlds } = marks[step]!.desk!.judged[position]!;
    const isMeant =
      pays === undefined
        ? (one: ProofWorld) => !isSound(one)
        : (one: ProofWorld) => one.pays === pays;
    const world = worlds.find(isMeant) ?? worlds[0]!;
    this.store.setState({ tried: [...tried.filter((one) => one !== position), position], world });
    this.isActing = true;
    this.app.store.setState({ stopAt: world.until });
    this.app.actions.showRun(world.run, world.from);
    this.app.store.setState({ playing: true });
    this.isActing = false;
  }

  /** If a share link holds an answer to the CAP proof exercise, submits it as soon as the exercise is ready. */
  private answerAsSent(): void {
    const { sent } = this;
    const judged = this.now.marks[this.now.step]?.desk?.judged;
    if (!sent || !judged) return;
    this.sent = null;
    for (const [position, { worlds }] of judged.entries()) {
      const world = worlds.find(({ run }) => isAlike(run, sent));
      if (world) return this.answer(position, world.pays);
    }
  }

  private move(direction: 1 | -1): void {
    const stop = this.beside(direction);
    if (stop) {
      const step = stop.lesson.steps[stop.step]!;
      // When moving forward to a text-only step, keep the current run on screen, because the text comments on it.
      const { lesson, solution, step: here } = this.now;
      const isAfter =
        direction > 0 && stop.lesson === lesson && (solution !== null || stop.step > here + 1);
      this.app.actions.pushHistoryEntry();
      this.loadLesson(stop.lesson, this.now.talk);
      this.go(stop.step, isAfter && isRemark(step) && !step.holds);
    } else if (direction < 0 && this.now.talk > 0) this.app.actions.openPanel('intro');
    else if (direction < 0) this.again();
    else if (typeof this.place?.of === 'string')
      this.app.actions.openPanel(closingPanel(this.now.lesson!, this.now.talk));
    else this.leave();
  }

  /** Opens a lesson unless it is already open, and has a worker precompute the results of its steps. */
  private loadLesson(lesson: Lesson, talk: number): void {
    if (lesson === this.now.lesson && !this.now.unplayable) {
      this.store.setState({ talk });
      return;
    }
    this.close();
    this.store.setState({ lesson, talk, scenes: scenesOf(lesson) });
    const runner = createTaskRunner({ openWorker: this.open });
    runner.start('lessonSteps', [lesson], {
      onResult: (marked, _, step) => {
        this.store.setState({ marks: [...this.now.marks, marked] });
        if (lesson.steps[step]!.bet && marked.right.length !== 1)
          this.refuse({ kind: 'bet', step, marked });
        else if (step === this.now.step) {
          this.trySeeds();
          this.answerAsSent();
        }
      },
      onError: () => this.refuse({ kind: 'failed' }),
    });
    this.endWalk = runner.stop;
  }

  /** Goes to lesson step `index`. With `keep`, the current run stays on screen, e.g. during an exercise attempt. */
  private go(index: number, keep = false): void {
    const { store, actions } = this.app;
    const { lesson, scenes, talk, visit } = this.now;
    const [step, scene] = [lesson!.steps[index]!, scenes[index]!];
    for (const end of this.cleanups.splice(0)) end();
    this.sent = null;
    this.isActing = true;
    this.place = lessonPlaceOf(lesson!, index, talk);
    this.store.setState({ ...UNTRIED, step: index, visit: visit + 1 });
    const { run, playhead } = store.getState();
    const fresh = { notice: null, sharedRun: null, violationMoment: null, playing: false };
    store.setState({ ...fresh, lesson: this.place, stopAt: keep ? playhead : scene.from });
    const isThere = isSameRun(run, scene.run) && playhead === scene.from;
    if (!keep && !isThere) actions.showRun(scene.run, scene.from);
    if (scene.shown) {
      const { window, ...focus } = scene.shown;
      if (!keep || step.exercise || window) actions.setFocus(scene.shown);
      // The key stays on screen after the lesson, but its window must not.
      if (window) this.cleanups.push(() => actions.setFocus(focus));
    }
    this.isActing = false;
    if (keep) this.finish(false);
    else if (!step.gate && !step.bet) this.play();
  }

  private play(): void {
    const { from, until } = this.scene;
    if (from === until) {
      this.finish();
      return;
    }
    this.store.setState({ phase: 'playing' });
    this.app.store.setState({ stopAt: until, playing: true, notice: null });
  }

  private finish(mayPlay = true): void {
    const { app, open, scene } = this;
    const step = stepOf(this.now)!;
    const { exercise } = step;
    const next = this.beside(1);
    this.finished.record(this.now);
    this.store.setState({ phase: 'over' });
    const isFree = exercise !== undefined && !exercise.answers;
    app.store.setState({
      ...(isFree && { stopAt: null }),
      playing: isFree && mayPlay && needsTime(step),
      playheadBeforeRewind: null,
    });
    if (isFree) {
      const failed = (): void => this.refuse({ kind: 'failed' });
      this.cleanups.push(
        referee({ app, open, exercise, scene, tell: this.store.setState, failed }),
      );
    } else if (step.bet) this.trySeeds();
    else if (
      step.gate &&
      next?.lesson === this.now.lesson &&
      follows(next.lesson.steps[next.step]!)
    ) {
      app.actions.pushHistoryEntry();
      this.go(next.step);
    }
  }

  /** Reruns a finished lesson step with other seeds, to check that its prediction question keeps the same answer. */
  private trySeeds(): void {
    const { lesson, step, phase, marks } = this.now;
    const right = marks[step]?.right[0];
    if (!lesson || phase !== 'over' || right === undefined) return;
    const runner = createTaskRunner({ openWorker: this.open });
    runner.start('lessonSeeds', [{ lesson, step, correctOption: right }], {
      onResult: (seeds) => this.store.setState({ seeds }),
      // The lesson can go on without this remark.
      onError: () => undefined,
    });
    this.cleanups.push(runner.stop);
  }

  private refuse(unplayable: Unplayable): void {
    this.stopWork();
    this.store.setState({ unplayable });
    this.app.actions.play(false);
  }

  private stopWork(): void {
    this.endWalk?.();
    for (const end of this.cleanups.splice(0)) end();
  }

  private close(): void {
    this.stopWork();
    this.madeOf = null;
    this.store.setState({ ...CLOSED, visit: this.now.visit }, true);
  }

  /** Opens or closes a lesson to match the app state, for example after a share link is opened. */
  private syncWithApp(): void {
    const { lesson: place, run, playhead } = this.app.store.getState();
    if (place === this.place) return;
    this.place = place;
    this.close();
    if (!place) return;
    const read = lessonAt(place);
    if (!read.ok) {
      this.app.store.setState({ sharedRun: null });
      this.refuse({ kind: 'unfit', problem: read.problem });
      return;
    }
    this.loadLesson(read.value, place.talk);
    const step = Math.min(place.step, read.value.steps.length - 1);
    const { run: set, until } = this.now.scenes[step]!;
    const { exercise } = read.value.steps[step]!;
    this.go(step, !!exercise && !exercise.answers && (playhead > until || !isAlike(run, set)));
    if (exercise?.answers) this.sent = run;
  }

  private onAppChange(now: State, before: State): void {
    if (this.isActing) return;
    // Opening a share link sets the lesson first and then its run. Wait a microtask so that both are set.
    if (now.lesson !== before.lesson) queueMicrotask(() => this.syncWithApp());
    if (now.lesson !== this.place || !this.now.lesson || this.now.unplayable) return;
    const { actions } = this.app;
    const { stopAt, playhead } = now;
    if (now.comparedRuns.length > 0 && now.comparedRuns !== before.comparedRuns)
      actions.compare([]);
    if (stopAt === null) return;
    // If the lesson step's run was replaced, restart the step. If the playhead passed the step's end, seek back to it.
    if (now.run !== before.run && !isSameRun(now.run, (this.now.world ?? this.scene).run))
      this.again();
    else if (playhead > stopAt && playhead !== before.playhead) actions.seekAndPause(stopAt);
    else if (
      this.now.phase === 'playing' &&
      playhead === stopAt &&
      this.app.frame()?.time === stopAt
    )
      this.finish();
  }
}

export const playerOf = perApp(
  (app, open: OpenTaskWorker = openTaskWorker) => new Player(app, open),
);
