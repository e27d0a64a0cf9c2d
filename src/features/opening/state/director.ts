import type { StoreApi } from 'zustand/vanilla';
import type { Run } from '../../../engine/index.ts';
import { UNSHARED_RUN_STATE, blankRun } from '../../../app/run/initial.ts';
import { leaveMoment } from '../../../app/run/moments.ts';
import { CURTAIN, OPENING_SCENARIO } from '../../../app/run/first-run.ts';
import {
  openingPrompt,
  nudgeOf,
  reduceOpening,
  currentOpeningStep,
  startOpening,
} from './opening.ts';
import type { Opening, OpeningEffect, OpeningEvent } from './opening.ts';
import type { RunSession } from '../../../app/run/session.ts';
import type { Limits } from '../../../app/run/session-ports.ts';
import type { State } from '../../../app/state/state.ts';
import { REWIND_MS } from '../../../app/run/pacing.ts';

export class Director {
  private readonly store: StoreApi<State>;
  private readonly session: RunSession;
  private opening: Opening | null = null;
  /** True if the user pressed Next while the worker was busy. */
  private pressed = false;

  constructor(store: StoreApi<State>, session: RunSession) {
    this.store = store;
    this.session = session;
  }

  get playing(): boolean {
    return this.opening !== null;
  }

  /** Starts the guided intro from its first step, on a fresh run with this seed. */
  start(seed: number): void {
    this.opening = startOpening();
    this.pressed = false;
    this.session.load(blankRun(OPENING_SCENARIO, seed), CURTAIN, { savesBranch: false });
    const afresh = {
      playing: true,
      panel: null,
      notice: null,
      savedTunableSettings: [],
      sharedRun: null,
    };
    this.store.setState({ ...afresh, ...UNSHARED_RUN_STATE });
    this.publish();
  }

  /** Ends the guided intro and switches to free play, keeping the current run. */
  leave(): void {
    this.opening = null;
    this.store.setState({
      openingStep: null,
      asked: null,
      facts: null,
      nudge: false,
      ...UNSHARED_RUN_STATE,
    });
  }

  limits(): Limits {
    const { opening } = this;
    if (!opening) return { stopAt: Infinity, isSuspended: false };
    const { reducedMotion, panel } = this.store.getState();
    return { stopAt: opening.gate, isSuspended: reducedMotion || panel !== null };
  }

  /** Advances the guided intro; call once per animation frame. The intro waits while a panel is open. */
  tick(elapsedMs: number): void {
    const { playing, panel, summary } = this.store.getState();
    if (!this.opening || !playing || panel !== null || this.session.busy) return;
    if (this.pressed) {
      this.pressed = false;
      // Apply a press of Next that was deferred while the worker was busy. Drop it if a prompt has appeared since, or
      // it would answer that prompt by accident.
      if (currentOpeningStep(this.opening).asked === null) this.event({ kind: 'proceed' });
      return;
    }
    this.event({
      kind: 'tick',
      elapsedMs,
      playhead: this.session.playhead,
      summary: this.session.isUpToDate ? summary : null,
      signs: this.session.frame?.replicas.map((replica) => replica.value) ?? [],
    });
  }

  event(event: OpeningEvent): void {
    if (!this.opening) return;
    // Ignore user actions while waiting for the worker, but remember a press of Next (`proceed`) for later.
    if (event.kind !== 'tick' && this.session.busy) {
      if (event.kind === 'proceed') this.pressed = currentOpeningStep(this.opening).asked === null;
      return;
    }
    // If the user is viewing an earlier time, a button press just returns playback to the present.
    if (event.kind !== 'reread' && leaveMoment(this.store, this.session)) return;
    const { scenario, reducedMotion, isPresenterPaced } = this.store.getState();
    const { opening, effects } = reduceOpening(this.opening, event, {
      scenario,
      reducedMotion,
      led: isPresenterPaced,
      playhead: this.session.playhead,
    });
    this.opening = event.kind === 'tick' ? opening : { ...opening, idleMs: 0 };
    for (const effect of effects) this.applyEffect(effect, opening);
    this.publish();
  }

  private applyEffect(effect: OpeningEffect, opening: Opening): void {
    const { run, summary, reducedMotion } = this.store.getState();
    const rewindMs = reducedMotion ? 0 : REWIND_MS;
    switch (effect.kind) {
      case 'intervene':
        this.session.intervene([effect.intervention]);
        return;
      case 'repair-all':
        this.session.intervene([{ kind: 'heal', fibres: Object.keys(summary.cutPositions) }]);
        return;
      case 'replay':
        this.session.load({ ...run, mode: effect.mode }, effect.from, {
          savesBranch: true,
          rewindMs,
        });
        return;
      case 'go-back': {
        const { mode, ...rest } = run;
        const back: Run = {
          ...(effect.rule === 'first' || mode === undefined ? rest : { ...rest, mode }),
          interventions: run.interventions.filter((intervention) => intervention.at <= effect.to),
        };
        this.session.load(back, effect.to, { savesBranch: true });
        return;
      }
      case 'hop':
        this.session.jumpToNextEvent(opening.gate);
        return;
      case 'notice':
        this.session.showNotice(effect.notice);
    }
  }

  private publish(): void {
    const { opening } = this;
    if (!opening) return;
    const { openingStep, asked, facts, nudge, canUndo, reducedMotion, isPresenterPaced } =
      this.store.getState();
    const next = {
      openingStep: currentOpeningStep(opening).id,
      asked: openingPrompt(opening, {
        playhead: this.session.playhead,
        reducedMotion,
        led: isPresenterPaced,
      }),
      facts: opening.facts,
      nudge: nudgeOf(opening),
      canUndo: opening.passed.length > 0,
      canRedo: false,
    };
    const same =
      openingStep === next.openingStep &&
      asked === next.asked &&
      nudge === next.nudge &&
      canUndo === next.canUndo &&
      JSON.stringify(facts) === JSON.stringify(next.facts);
    if (!same) this.store.setState(next);
  }
}
