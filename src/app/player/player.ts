/**
 * Plays a script, such as the introduction, a lesson or a demo, one step at a time. The current
 * step is published in the store as `guided`.
 *
 * A step has three phases:
 * - `waiting`: the step shows its prompt and waits for the user. A step without a prompt skips this
 *   phase.
 * - `playing`: the step performs its actions, and the run plays until the time `stopAt`. If the
 *   step's conditions do not hold by then, `stopAt` moves forward by a fixed interval, until they
 *   hold or a timeout is reached.
 * - `done`: the step shows its result, until a pause has elapsed or the user presses Next.
 *
 * A step ends only at these fixed simulated times, so a script produces the same run at any frame
 * rate. A script's hooks and actions may themselves enter another step, so after calling them the
 * player checks that `stepGeneration` has not changed.
 */
import { shallow } from 'zustand/vanilla/shallow';
import { areAllConditionsMet, isSameRun } from '../../engine/internal.ts';
import type { Micros, Run, DemoAction } from '../../engine/internal.ts';
import { leaveViolationView } from '../run/moments.ts';
import { REWIND_ANIMATION_MS } from '../run/pacing.ts';
import type { PlaybackLimits } from '../run/session-ports.ts';
import type { RunSession } from '../run/session.ts';
import { isHopByHop } from '../run/watched.ts';
import type { State, StoreAndActions } from '../state/state.ts';
import { initialDialStop, moveToAdjacentDialStop } from './dial-stops.ts';
import { guidedStateAtStep, isActionAwaited, isInputPrompted, isNarrated } from './guided.ts';
import { waitsForNextButton } from './waits-for-press.ts';
import { performAsUser } from './perform.ts';
import type { GuidedState, Prompt, Script, ScriptStep, StepAction, StepStart } from './script.ts';

const DEFAULT_CHECK_INTERVAL: Micros = 100_000;
const DEFAULT_TIMEOUT: Micros = 3_000_000;
/**
 * How long the main button ignores presses after a verdict (an important result of a step) appears.
 * This is long enough for a user who is tapping quickly to notice the verdict, but shorter than it
 * takes to read it.
 */
const VERDICT_MS = 1200;
/**
 * The longest wait at the end of a step for the worker's readings (named numbers measured from the
 * run). After this time, the step ends without them.
 */
const READINGS_WAIT_MS = 1000;

/** A point at which the script waited for the user. Back returns to the latest checkpoint. */
export interface PlayerCheckpoint {
  readonly guided: GuidedState;
  readonly run: Run;
  readonly at: Micros;
}

export class Player {
  /**
   * True while a program drives the script, for example to make slides. The player then does not
   * advance to the next step automatically.
   */
  isStepping = false;
  checkpoints: PlayerCheckpoint[] = [];
  private readonly app: StoreAndActions;
  private readonly session: RunSession;
  /** Returns true while the worker is busy, or changes to the run are queued for the worker. */
  private readonly isBusy: () => boolean;
  private cleanups: (() => void)[] = [];
  private stepGeneration = 0;
  /** How long the run has played since the step's conditions first held, in real time. */
  private resultShownMs = 0;
  /**
   * The real time for which the step's verdict has been on screen, whether or not the run is
   * playing.
   */
  private verdictShownMs = 0;
  private readingsAwaitedMs = 0;
  /** The simulated time that was added to the step because its conditions did not hold. */
  private stepExtension: Micros = 0;
  private hasPendingPress = false;
  /**
   * True while the player loads the run for a step, or exits a script. State changes made meanwhile
   * are not reported to the script's `onStateChange`.
   */
  private isLoading = false;

  constructor(app: Player['app'], session: RunSession, isBusy: () => boolean) {
    this.app = app;
    this.session = session;
    this.isBusy = isBusy;
    app.store.subscribe((now, before) => {
      if (!this.isLoading && now.guided === before.guided)
        now.guided?.script.onStateChange?.(now, before);
    });
  }

  private get state(): State {
    return this.app.store.getState();
  }

  /**
   * Starts `script` at step `index`. If `keepRun` is true, the run on screen stays, and the step is
   * shown as already done.
   */
  play(script: Script, index = 0, keepRun = false): void {
    this.exit(script);
    this.enterStep(guidedStateAtStep(script, index), keepRun);
  }

  /** Stops the script and returns to free play. The run on screen stays. */
  stop(): void {
    if (this.state.guided) this.exit(null);
  }

  /** Jumps to step `index` of the current script. The step must have a `start`. */
  goTo(index: number): void {
    const { guided } = this.state;
    if (!guided) return;
    this.forgetProgress();
    this.enterStep(guidedStateAtStep(guided.script, index), false);
  }

  restartStep(): void {
    const { guided } = this.state;
    if (guided) this.goTo(guided.index);
  }

  /**
   * Handles the main button or a presentation remote. Depending on the step's phase, it performs
   * what the prompt asks for, skips to the end of the step, or moves to the next step.
   */
  next(): void {
    const { guided } = this.state;
    if (!guided) return;
    if (guided.prompt === 'exit') return guided.script.onEnd?.(1);
    if (isInputPrompted(this.state)) {
      this.app.store.setState({ playing: true, notice: null });
      // If the worker is busy, remember the press and handle it later. Do not remember a press that
      // would answer a prompt, because the user may not have seen that prompt yet.
      this.hasPendingPress = this.isBusy() && guided.phase !== 'waiting';
      if (!this.takesInput()) return;
    }
    if (guided.phase === 'waiting') this.answerPrompt(guided, guided.step.actions);
    else if (guided.phase === 'playing') this.skipWaiting(guided);
    else if (!moveToAdjacentDialStop(this.app, 1) && guided.step.onNext?.() !== true)
      this.move(guided, 1);
  }

  /**
   * Restarts the short period in which the main button ignores presses. Call when the step shows
   * another result that the user must not miss.
   */
  renewVerdict(): void {
    this.verdictShownMs = 0;
    this.update({ isVerdictUnread: true });
  }

  /**
   * Handles a press of a lesson's main button by calling `next`. The press is ignored if the step
   * is not on screen yet, or if a verdict has only just appeared.
   */
  press(): void {
    const { guided, isSeeking } = this.state;
    if (guided?.phase === 'done' && guided.isVerdictUnread) return;
    if (!isSeeking || !isNarrated(this.state)) this.next();
  }

  /**
   * Jumps straight to the result of the current step, and stays there. Does nothing unless the step
   * has a `start`.
   */
  finish(): void {
    const { guided } = this.state;
    if (!guided?.step.start || guided.phase === 'done') return;
    const held = { ...guided, step: { ...guided.step, pauseMs: Infinity } };
    this.publish(held);
    if (held.phase === 'waiting') this.answerPrompt(held, held.step.actions);
    const { phase, stopAt } = this.state.guided!;
    if (phase === 'playing') this.load({ ...guided.step.start, at: stopAt! });
  }

  /**
   * Goes back one step. Returns false if no script is playing, or if the script's `inputMode` is
   * `free`. In both cases the user rewinds with the timeline instead.
   */
  back(): boolean {
    const { guided } = this.state;
    if (!guided || guided.script.inputMode === 'free') return false;
    if (moveToAdjacentDialStop(this.app, -1)) return true;
    if (guided.script.inputMode === 'locked') this.move(guided, -1);
    else if (this.takesInput()) this.restore(this.checkpoints.pop());
    return true;
  }

  /**
   * Lets the current prompt handle an action of the user. Returns false if no prompt handles the
   * action, in which case the caller should apply it.
   */
  intercept(action: DemoAction): boolean {
    const { guided, scenario } = this.state;
    guided?.step.beforeAction?.();
    if (!guided || !(isInputPrompted(this.state) || isActionAwaited(this.state))) return false;
    if (!this.takesInput() || guided.phase !== 'waiting') return true;
    const accepted = guided.step.accept?.(action, scenario);
    if (accepted === true) this.answerPrompt(guided, guided.step.actions);
    else if (accepted && 'key' in accepted) this.app.store.setState({ notice: accepted });
    else if (accepted) this.answerPrompt(guided, accepted);
    return true;
  }

  choose(chosenOption: number): void {
    if (this.state.guided?.step.question !== undefined) this.update({ chosenOption });
  }

  /** Plays part of another run without leaving the step. */
  playExcerpt(start: StepStart, stopAt: Micros): void {
    this.update({ stopAt });
    this.load(start);
    this.app.store.setState({ playing: true });
  }

  /**
   * Restarts a script in which the user has not acted yet, so that they miss none of its text. Call
   * when the language changes.
   */
  restartIfUntouched(): void {
    const { guided } = this.state;
    if (guided?.script.inputMode !== 'prompted' || this.isBusy()) return;
    if (guided.caption === guided.script.steps[0]!.caption) this.resultShownMs = 0;
    else if (this.checkpoints.length === 0) this.goTo(0);
  }

  limits(): PlaybackLimits {
    const { guided, reducedMotion, panel } = this.state;
    const isSuspended = isInputPrompted(this.state) && (reducedMotion || panel !== null);
    const stopAt = guided?.stopAt ?? guided?.step.nextPause?.(this.state) ?? Infinity;
    return { stopAt, isSuspended };
  }

  /**
   * Advances the current step. Call once per animation frame. Returns true while the step is
   * waiting for real time to pass, so that the caller keeps the frame loop running.
   */
  tick(elapsedMs: number): boolean {
    const { guided, playing, panel } = this.state;
    if (!guided || this.isBusy()) return false;
    if (isInputPrompted(this.state) && (!playing || panel !== null || !this.takesInput()))
      return false;
    const { isUpToDate, frame } = this.session;
    const { read = () => guided.readings } = guided.script;
    const readings = isUpToDate && frame ? read(this.state, frame, guided.readings) : null;
    const isNew = readings && JSON.stringify(readings) !== JSON.stringify(guided.readings);
    this.update(isNew ? { readings } : {});

    const { conditions, at = 0 } = guided.step.until ?? {};
    const isMet = !conditions || (readings !== null && areAllConditionsMet(conditions, readings));
    const hasResult = guided.phase === 'done' || (isMet && this.session.playhead >= at);
    if (playing && (hasResult || this.resultShownMs > 0)) this.resultShownMs += elapsedMs;
    const showsVerdict =
      guided.isVerdictUnread && (guided.phase === 'done' || guided.prompt === 'exit');
    if (showsVerdict) {
      this.verdictShownMs += elapsedMs;
      if (this.verdictShownMs >= VERDICT_MS) this.update({ isVerdictUnread: false });
    }
    const isEnding = guided.phase === 'playing' && readings !== null && this.isAtStop(guided);
    const isRead = playing && guided.phase === 'done' && !waitsForNextButton(guided, this.state);
    if (guided.phase === 'done') this.moveOnIfRead();
    else if (isEnding) {
      this.readingsAwaitedMs += elapsedMs;
      if (!this.awaitsReadings()) this.finishOrExtend(guided, isMet);
    }

    if (this.hasPendingPress) {
      this.hasPendingPress = false;
      this.next();
    }
    return showsVerdict || isEnding || isRead;
  }

  private enterStep(entered: GuidedState, keptRun: boolean): void {
    const { step } = entered;
    const { start } = step;
    this.leaveStep();
    const stepGeneration = this.stepGeneration;
    // If this step waits for the user, discard any pending press of Next. That press would skip the
    // step before the user had seen it.
    if (step.prompt || (step.pauseMs === Infinity && !step.until)) this.hasPendingPress = false;
    const caption = step.caption ?? (start ? null : entered.caption);
    const stopAt = keptRun ? this.session.playhead : (start?.at ?? entered.stopAt);
    const phase = step.prompt && !keptRun ? 'waiting' : 'playing';
    const isVerdictUnread = step.isVerdict === true;
    this.publish({ ...entered, stepGeneration, phase, caption, stopAt, isVerdictUnread });
    if (start) this.load(keptRun ? null : (step.promptOver ?? start));
    this.runHook(step.onEnter, keptRun);
    if (stepGeneration !== this.stepGeneration) return;
    if (keptRun) this.finishStep(true);
    else if (!step.prompt) this.performActions(step.actions);
  }

  private load(start: StepStart | null): void {
    const { store, actions } = this.app;
    this.isLoading = true;
    store.setState({
      playing: isInputPrompted(this.state),
      violationMoment: null,
      playheadBeforeRewind: null,
    });
    if (start?.run) {
      const isAtStart = isSameRun(this.state.run, start.run) && this.session.playhead === start.at;
      if (!isAtStart) actions.showRun(start.run, start.at);
    } else if (start) this.session.seek(start.at);
    this.isLoading = false;
  }

  private answerPrompt(guided: GuidedState, actions: ScriptStep['actions']): void {
    this.saveCheckpoint(guided);
    this.app.store.setState({ notice: null });
    if (guided.step.promptOver) this.load(guided.step.start!);
    this.performActions(actions);
  }

  private performActions(actions: ScriptStep['actions'] = []): void {
    const { step, stopAt: previousStop, stepGeneration } = this.state.guided!;
    const { until } = step;
    const from = previousStop ?? this.session.playhead;
    // Compute the simulated time at which the last action takes effect. Successive interventions
    // take effect one microsecond apart. Every action except `replay` counts as one intervention.
    const actedAt = from + actions.filter(({ kind }) => kind !== 'replay').length;
    const stopAt = until?.at ?? actedAt + (until?.after ?? 0);
    this.update({ phase: 'playing', stopAt });
    for (const action of actions) this.perform(action);
    if (stepGeneration !== this.stepGeneration) return;
    if (!until) this.finishStep(false);
    else if (step.start && (stopAt > from || step.pauseMs))
      this.app.store.setState({ playing: true });
  }

  private perform(action: StepAction): void {
    const { run, summary, reducedMotion } = this.state;
    if (action.kind === 'replay') {
      const { at } = this.checkpoints.findLast(({ guided }) => guided.step.id === action.fromStep)!;
      const rewindMs = reducedMotion ? 0 : REWIND_ANIMATION_MS;
      this.session.load({ ...run, mode: action.mode }, at, { savesBranch: true, rewindMs });
    } else if (!isInputPrompted(this.state)) performAsUser(this.app, action);
    // Send the intervention directly to the session. If it went through the app's actions,
    // `intercept` would treat it as the user's answer to the prompt.
    else if (action.kind === 'repair')
      this.session.intervene([{ kind: 'heal', fibres: Object.keys(summary.cutPositions) }]);
    else if (action.kind === 'cut' || action.kind === 'invoke') this.session.intervene([action]);
    else throw new Error(`a script with prompted input cannot perform "${action.kind}"`);
  }

  private skipWaiting(guided: GuidedState): void {
    const { stopAt, step, script } = guided;
    const isPrompted = script.inputMode === 'prompted';
    // A step that starts and stops at the same time only loads a run, so there is no wait to skip.
    // Ignore the press, or a double click on Next would skip the following step.
    if (!isPrompted && stopAt === step.start?.at) return;
    // If the worker is busy or the step is about to end, handle the press later. The step's actions
    // may still be queued, and moving the playhead now would make them take effect too late in the
    // run.
    if (this.isBusy() || this.isAtStop(guided)) this.hasPendingPress = true;
    else if (isHopByHop(this.state)) this.session.jumpToNextEvent(stopAt!);
    else if (!isPrompted) {
      this.app.store.setState({ playing: true, playheadBeforeRewind: null });
      this.session.seek(stopAt!);
    }
  }

  /**
   * Returns true while the readings on screen were measured at an earlier time than the playhead.
   * The step must not end yet, or its caption would appear beside outdated numbers.
   */
  private awaitsReadings(): boolean {
    const { readings, readingsAt } = this.state.timelineResults ?? {};
    const isBehind = !!readings && readingsAt !== this.session.playhead;
    return isBehind && isNarrated(this.state) && this.readingsAwaitedMs < READINGS_WAIT_MS;
  }

  private finishOrExtend({ step, stopAt }: GuidedState, isMet: boolean): void {
    const { checkInterval = DEFAULT_CHECK_INTERVAL, timeout = DEFAULT_TIMEOUT } = step.until ?? {};
    if (isMet || this.stepExtension >= timeout) return this.finishStep(false);
    this.stepExtension += checkInterval;
    this.update({ stopAt: stopAt! + checkInterval });
  }

  private finishStep(keptRun: boolean): void {
    const { step, script, stepGeneration } = this.state.guided!;
    this.update({ phase: 'done', ...(step.isExercise && { stopAt: null }) });
    if (step.pauseMs === Infinity && script.inputMode !== 'prompted') {
      // Discard any pending press of Next. The user meant it to skip the wait for the result, so it
      // must not skip the result itself.
      this.hasPendingPress = false;
      this.app.store.setState({ playing: false, playheadBeforeRewind: null });
    }
    this.runHook(step.onDone, keptRun);
    if (stepGeneration === this.stepGeneration) this.moveOnIfRead();
  }

  private moveOnIfRead(): void {
    if (this.isStepping) return;
    const guided = this.state.guided!;
    if (!waitsForNextButton(guided, this.state) && this.resultShownMs >= (guided.step.pauseMs ?? 0))
      this.move(guided, 1);
  }

  private move(guided: GuidedState, direction: 1 | -1): void {
    const { script } = guided;
    const index = guided.index + direction;
    const step = script.steps[index];
    if (!step) return script.onEnd?.(direction);
    if (this.state.isPresenterPaced && guided.step.pauseMs) this.saveCheckpoint(guided);
    if (step.addsEntry) this.app.actions.pushHistoryEntry('step');
    const keptRun = direction > 0 && step.keepsRun?.() === true;
    const entered = { ...guided, index, step, chosenOption: this.answerFor(step) };
    this.enterStep({ ...entered, dialStop: initialDialStop(this.state, step, direction) }, keptRun);
  }

  private saveCheckpoint(guided: GuidedState): void {
    if (guided.script.inputMode === 'prompted')
      this.checkpoints.push({ guided, run: this.state.run, at: this.session.playhead });
  }

  /** Returns to a checkpoint of the script that is playing. */
  restore(checkpoint: PlayerCheckpoint | undefined): void {
    if (!checkpoint) return;
    const { guided, run, at } = checkpoint;
    this.leaveStep();
    this.session.load(run, at, { savesBranch: true });
    const phase = guided.phase === 'done' ? 'playing' : guided.phase;
    this.publish({
      ...guided,
      phase,
      stepGeneration: this.stepGeneration,
      chosenOption: this.answerFor(guided.step),
    });
  }

  private answerFor({ question }: ScriptStep): number | null {
    const { step, chosenOption } = this.state.guided!;
    return step.question === question ? chosenOption : null;
  }

  /**
   * Returns true if the player can handle input now. If the run was rewound to show a consistency
   * violation, undoes that rewind and returns false.
   */
  private takesInput(): boolean {
    return !this.isBusy() && !leaveViolationView(this.app.store, this.session);
  }

  private isAtStop({ stopAt }: GuidedState): boolean {
    return stopAt !== null && this.session.playhead >= stopAt;
  }

  private promptAt(guided: GuidedState): Prompt | null {
    if (guided.phase === 'waiting') return guided.step.prompt ?? null;
    const isHeld = guided.phase === 'done' && waitsForNextButton(guided, this.state);
    return isHeld || isHopByHop({ ...this.state, guided }) ? 'next' : null;
  }

  private update(change: Partial<GuidedState>): void {
    const { guided } = this.state;
    if (guided) this.publish({ ...guided, ...change });
  }

  private publish(changed: GuidedState): void {
    const guided = { ...changed, prompt: this.promptAt(changed) };
    if (shallow(guided, this.state.guided)) return;
    const undo = { canUndo: this.checkpoints.length > 0, canRedo: false };
    this.app.store.setState({ guided, ...(isInputPrompted({ guided }) && undo) });
  }

  private runHook(hook: ScriptStep['onEnter'], keptRun: boolean): void {
    const cleanup = hook?.({ keptRun });
    if (cleanup) this.cleanups.push(cleanup);
  }

  private leaveStep(): void {
    this.stepGeneration += 1;
    this.resultShownMs = 0;
    this.verdictShownMs = 0;
    this.readingsAwaitedMs = 0;
    this.stepExtension = 0;
    for (const cleanup of this.cleanups.splice(0)) cleanup();
  }

  private forgetProgress(): void {
    this.checkpoints = [];
    this.hasPendingPress = false;
  }

  private exit(successor: Script | null): void {
    const { guided } = this.state;
    this.isLoading = true;
    this.leaveStep();
    this.forgetProgress();
    if (!successor) this.app.store.setState({ guided: null });
    guided?.script.onExit?.(successor);
    this.isLoading = false;
  }
}
