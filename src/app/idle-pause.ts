/** Pauses playback when the user is idle, to save battery and to keep an unattended run from reaching its end. */
import type { StoreApi } from 'zustand/vanilla';
import type { Actions, State } from './state/state.ts';
import { RUN_CHANGING_ACTIONS } from './actions/lock-guard.ts';
import { inOpening, inLesson } from './player/guided.ts';

/** Playback pauses once the user has been idle for this long. */
export const IDLE_PAUSE_MS = 180_000;

/** Actions that the app also calls automatically, so they do not count as user activity. */
const AUTOMATIC: ReadonlySet<string> = new Set<keyof Actions>([
  'requestTimeline',
  'dismissNotice',
  'onTextChanged',
  'link',
]);

/** Actions that resume playback after an idle pause, because their effect shows only as time passes. */
const RESUMING: ReadonlySet<string> = new Set([
  ...RUN_CHANGING_ACTIONS,
  'compare',
  'restart',
  'setSpeed',
]);

export class IdlePauseTimer {
  private readonly store: StoreApi<State>;
  private idleMs = 0;
  /** True if this class paused playback because the user was idle. False after a manual pause. */
  private paused = false;

  constructor(store: StoreApi<State>) {
    this.store = store;
  }

  /**
   * Wraps each action so that it calls `onAction`, resets the idle timer and, if needed, resumes
   * playback.
   */
  wrapActions(actions: Actions, onAction: () => void): Actions {
    const wrap = ([name, action]: [string, (...all: unknown[]) => unknown]) => [
      name,
      (...args: unknown[]) => {
        onAction();
        if (!AUTOMATIC.has(name)) this.idleMs = 0;
        if (this.paused && RESUMING.has(name)) this.resume();
        // Opening a link or a history entry ends the idle pause. Clear `paused` without calling
        // `resume`, because the link itself specifies whether its run should play.
        if (name === 'openLink' || name === 'openEntry') this.paused = false;
        return action(...args);
      },
    ];
    return Object.fromEntries(Object.entries(actions).map(wrap)) as Actions;
  }

  tick(elapsedMs: number): void {
    const state = this.store.getState();
    const { playing, isPresenterPaced } = state;
    if (this.paused && playing) this.resume();
    // Do not pause an idle page during the introduction, in a lesson or in presenter view.
    const unattended = playing && !inOpening(state) && !inLesson(state) && !isPresenterPaced;
    this.idleMs = unattended ? this.idleMs + elapsedMs : 0;
    if (this.idleMs < IDLE_PAUSE_MS) return;
    this.paused = true;
    this.store.setState({
      playing: false,
      notice: { key: 'idle', parameters: {}, action: 'play' },
    });
  }

  private resume(): void {
    this.paused = false;
    const { notice } = this.store.getState();
    this.store.setState({ playing: true, notice: notice?.key === 'idle' ? null : notice });
  }
}
