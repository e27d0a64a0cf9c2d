/** Presenter view: light theme, screen wake lock and control by a presentation remote. */
import * as back from '../../../ui/kit/back.ts';
import type { ShellContext } from '../../../ui/kit/context.ts';
import { hasSomethingToClose, listenToPresenterKeys } from './clicker.ts';
import { syncPresenterSuggestions } from './presenter-navigation.ts';
import { inOpening, isScriptOver } from '../../../app/player/guided.ts';
import './presenter.css';
import './presenter-column.css';
import './presenter-narrow.css';
import './presenter-latency.css';

const page = document.documentElement;

/** Keeps the screen awake while the page is visible. Does nothing if the browser refuses a wake lock. */
function stayAwake(): () => void {
  let lock: WakeLockSentinel | null = null;
  let over = false;
  const hold = async (): Promise<void> => {
    if (document.visibilityState !== 'visible') return;
    lock = (await navigator.wakeLock?.request('screen').catch(() => null)) ?? null;
    if (over) void lock?.release();
  };
  void hold();
  // The wake lock is released when the page is hidden, so request it again.
  document.addEventListener('visibilitychange', hold);
  return () => {
    over = true;
    document.removeEventListener('visibilitychange', hold);
    void lock?.release();
  };
}

/** Enters presenter view. `sound` is the sound setting to restore when the user leaves it. */
export function startPresenterView(
  shell: Pick<ShellContext, 'app' | 'screen'>,
  sound: boolean,
): void {
  const { app, screen } = shell;
  if (page.hasAttribute('data-room')) return;
  const leave = (): void => screen.setState({ isPresenterView: false });
  // In full screen, the browser keeps Escape for itself. If a menu or a panel is open, the presenter
  // meant to close that, so pass the key on instead of leaving.
  const onFullscreen = (): void => {
    if (document.fullscreenElement !== null) return;
    if (!hasSomethingToClose(shell)) return leave();
    const escape = new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true });
    (document.activeElement ?? page).dispatchEvent(escape);
  };
  back.enterOverlay('room', { close: leave });
  const undo = [
    stayAwake(),
    () => back.leaveOverlay('room'),
    syncPresenterSuggestions(shell),
    listenToPresenterKeys(shell, leave),
    () => page.removeEventListener('fullscreenchange', onFullscreen),
  ];
  page.addEventListener('fullscreenchange', onFullscreen);
  // Force the light theme, because projectors render dark colours as grey.
  page.dataset['theme'] = 'light';
  page.setAttribute('data-room', '');
  screen.setState({ isPresenterView: true });
  // If the opening (the first-visit introduction) is on screen and has ended, restart it for the
  // audience.
  const state = app.store.getState();
  if (inOpening(state) && isScriptOver(state)) app.actions.startOpening();
  const unwatch = screen.subscribe(({ isPresenterView }) => {
    if (isPresenterView) return;
    unwatch();
    for (const end of undo) end();
    page.removeAttribute('data-room');
    page.dataset['theme'] = app.store.getState().theme;
    app.store.setState({ isPresenterPaced: false });
    if (!sound) app.actions.setSound(false);
    if (document.fullscreenElement) void document.exitFullscreen();
  });
}
