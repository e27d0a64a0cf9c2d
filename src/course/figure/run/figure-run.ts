/**
 * The state and playback control behind one embedded figure.
 *
 * Each figure has its own instance of the app, which neither uses browser storage nor touches the
 * URL. A figure shows either a plain run, which the reader can change, or the steps of a lesson,
 * one per click. A run without background traffic pauses automatically once its last event has
 * played out.
 */
import { createStore } from 'zustand/vanilla';
import { protocolSourcesIn, playedInterventions } from '../../../engine/internal.ts';
import { scenesOf } from '../../../formats/lesson/scenes.ts';
import type { Micros, Mode } from '../../../engine/internal.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import type { StepResult } from '../../model.ts';
import type { LinkContent } from '../../../formats/link/link.ts';
import { createTaskRunner } from '../../../worker/tasks/client.ts';
import * as code from '../../../app/lazy-code.ts';
import { compileLessonStep, showsDiagram } from '../../lesson/lesson-steps.ts';
import { resolveLinkedLesson } from '../../lesson/lessons.ts';
import type { Script, ScriptStep } from '../../../app/player/script.ts';
import type { App } from '../../../app/state/app.ts';
import type { State } from '../../../app/state/state.ts';
import { hasTraffic } from '../../../app/run/traffic.ts';
import { createFigureApp } from './figure-app.ts';
import type { FigurePorts } from './figure-app.ts';

export interface FigureContent {
  readonly fragment: string;
  readonly link: LinkContent;
  readonly lesson: Lesson | null;
}

/**
 * Decodes a figure's URL fragment. Returns 'damaged' if the link is invalid, and 'holdsCode' if it
 * contains a user-written protocol. Such code may run only after an explicit click in the
 * playground, where the user can read it first.
 */
export function parseFigureFragment(fragment: string): FigureContent | 'damaged' | 'holdsCode' {
  const opened = code.decodeFragment(fragment);
  if (!opened.ok) return 'damaged';
  const { link } = opened;
  if (protocolSourcesIn(link).length > 0) return 'holdsCode';
  if (!link.lesson) return { fragment, link, lesson: null };
  const parsed = resolveLinkedLesson(link.lesson);
  return parsed.ok ? { fragment, link, lesson: parsed.value } : 'damaged';
}

/** How long a run without background traffic keeps playing after a request. */
const AFTER_REQUEST: Micros = 200_000;
/**
 * How long a run without background traffic keeps playing after a fault or a repair. This leaves
 * time for an election.
 */
const AFTER_FAULT: Micros = 1_500_000;

export const hasPendingRequest = ({ summary }: Pick<State, 'summary'>): boolean =>
  summary.phones.some(({ lastOperation }) => lastOperation?.outcome === null);

/** Returns true if nothing more will happen in the run unless the reader acts. */
export function isRunSettled(state: State): boolean {
  if (state.guided || hasTraffic(state) || hasPendingRequest(state)) return false;
  if (state.seekStatus !== null || state.summary.time === 0) return false;
  return playedInterventions(state.scenario, state.run).every(
    ({ kind, at }) => state.playhead >= at + (kind === 'invoke' ? AFTER_REQUEST : AFTER_FAULT),
  );
}

/**
 * Controls one embedded figure. It owns the figure's instance of the app, and plays the figure's
 * run or lesson in it.
 */
export class FigureRun {
  readonly app: App;
  readonly link: LinkContent;
  readonly lesson: Lesson | null;
  /**
   * The indexes of the lesson steps that the figure plays. Exercises are skipped, since they need
   * the full app.
   */
  readonly stepIndexes: readonly number[];
  /**
   * The simulated results of the lesson's steps so far, from which captions and drawings are built.
   */
  readonly results = createStore<{ readonly steps: readonly StepResult[] }>(() => ({ steps: [] }));
  private readonly script: Script | null;
  private stopTask: (() => void) | null = null;

  constructor({ link, lesson }: FigureContent, ports: FigurePorts) {
    this.link = link;
    this.lesson = lesson;
    this.app = createFigureApp(ports, { getIfLoaded: () => code, load: async () => code });
    const played = [...(lesson?.steps.entries() ?? [])].filter(([, step]) => !step.exercise);
    this.stepIndexes = played.map(([index]) => index);
    this.script = lesson && played.length > 0 ? this.scriptOf(lesson) : null;
  }

  start(): void {
    const { app, link, lesson } = this;
    this.reset();
    app.start();
    if (link.playing && !app.store.getState().reducedMotion) this.replay(link.playhead);
    app.store.subscribe((now, before) => {
      const hasPlayed = now.playing && before.playing && now.playhead > before.playhead;
      if (hasPlayed && now.run === before.run && isRunSettled(now)) app.actions.play(false);
    });
    if (lesson) {
      const runner = createTaskRunner();
      this.stopTask = runner.stop;
      runner.start('lessonSteps', [lesson], {
        onResult: (result) => this.results.setState(({ steps }) => ({ steps: [...steps, result] })),
        onError: ({ message: detail }) =>
          app.store.setState({ fatalError: { key: 'crashed', parameters: { detail } } }),
      });
    }
  }

  stop(): void {
    this.stopTask?.();
    this.app.stop();
  }

  /**
   * Returns to the run and time that the figure's link specifies. For a lesson, shows the end of
   * the linked step.
   */
  reset(): void {
    const { app, link, lesson, script, stepIndexes } = this;
    app.store.setState({ playing: false, lock: link.lock, title: link.title });
    if (lesson && script) {
      const position = Math.max(
        0,
        stepIndexes.findLastIndex((index) => index <= link.lesson!.step),
      );
      this.showStepEnd(position);
    } else {
      app.actions.showRun(link.run, link.playhead);
      if (link.shown) app.actions.setFocus(link.shown);
    }
  }

  /**
   * Plays the step at `position` in `stepIndexes`. If the user prefers reduced motion, jumps to the
   * step's end instead.
   */
  goTo(position: number): void {
    if (this.app.store.getState().reducedMotion) this.showStepEnd(position);
    else this.app.player.play(this.script!, position);
  }

  /**
   * Applies a change that the reader made, and plays its consequences. This stops any lesson that
   * is playing.
   */
  act(change: (actions: App['actions']) => void): void {
    const { player, actions } = this.app;
    player.stop();
    change(actions);
    actions.play(true);
  }

  /**
   * Switches the replication mode, and keeps the playhead where it is. There is no rewind
   * animation, so that the reader can see the difference immediately.
   */
  setMode(mode: Mode): void {
    const { store, actions } = this.app;
    const { run, savedTunableSettings, scenario, playhead } = store.getState();
    const next = code.switchRunMode(run, mode, savedTunableSettings, scenario.shown);
    actions.showRun(next.run, playhead);
    store.setState({ savedTunableSettings: next.savedTunableSettings });
    // Resume playback, so that every request can finish. A request that had finished by this time
    // in the old mode may still be pending in the new mode.
    if (!hasTraffic({ scenario })) actions.play(true);
  }

  /** Resumes playback. If the run has already played out, restarts from its first intervention. */
  play(): void {
    const state = this.app.store.getState();
    this.replay(isRunSettled(state) ? code.recipientStartTime(state) : state.playhead);
  }

  private replay(from: Micros): void {
    const { actions, store } = this.app;
    const { guided, playhead } = store.getState();
    if (guided) return this.goTo(guided.index);
    if (from !== playhead) actions.seekAndPause(from);
    actions.play(true);
  }

  private showStepEnd(position: number): void {
    const { run, until } = scenesOf(this.lesson!)[this.stepIndexes[position]!]!;
    this.app.actions.showRun(run, until);
    this.app.player.play(this.script!, position, true);
  }

  private scriptOf(lesson: Lesson): Script {
    const scenes = scenesOf(lesson);
    const steps = this.stepIndexes.map((stepIndex): ScriptStep => {
      const scene = scenes[stepIndex]!;
      const compiled = compileLessonStep({ lesson, stepIndex }, scene, 0);
      // Drop the step's prompts and prediction question. In a figure, each click simply plays one
      // step.
      const { prompt: _, promptOver: _over, question: _question, ...step } = compiled;
      return {
        ...step,
        ...(!showsDiagram(lesson, stepIndex) && { reveals: ['mode', 'verdict', 'refusals'] }),
        pauseMs: Infinity,
        onEnter: () => {
          const { setFocus, setSpeed } = this.app.actions;
          if (scene.shown) setFocus(scene.shown);
          setSpeed(lesson.steps[stepIndex]!.speed ?? 'auto');
          return () => setSpeed('auto');
        },
      };
    });
    return { kind: 'lesson', id: lesson.id, inputMode: 'locked', steps };
  }
}
