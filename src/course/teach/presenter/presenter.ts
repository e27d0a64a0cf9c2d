/** Entry points to presenter view. Its code is lazy-loaded, since only presenters need it. */
import type { ShellContext } from '../../../ui/kit/context.ts';

type PresenterShell = Pick<ShellContext, 'app' | 'screen'>;

export function enterPresenterView(shell: PresenterShell, entered?: () => void): void {
  const { actions, store } = shell.app;
  const { sound } = store.getState();
  actions.setSound(true);
  // Set `isPresenterPaced` now, without waiting for `present.ts` to load. Otherwise the opening
  // sequence would advance by itself during the download.
  store.setState({ isPresenterPaced: true });
  // Request full screen now, during the user gesture. Presenter view works even if it is refused.
  document.documentElement.requestFullscreen?.().catch(() => undefined);
  import('./present.ts').then(
    ({ startPresenterView }) => {
      startPresenterView(shell, sound);
      entered?.();
    },
    () => {
      store.setState({ isPresenterPaced: false });
      actions.reportPanelLoadFailure();
    },
  );
}

const scrolls = (element: Element): boolean =>
  element.scrollHeight > element.clientHeight &&
  (element === document.documentElement || /auto|scroll/.test(getComputedStyle(element).overflowY));

/** True if `target` or an ancestor can scroll. If `target` is null or the body, `.stage` is checked instead. */
function isScrollable(target: EventTarget | null): boolean {
  const from = target instanceof Element && target !== document.body ? target : null;
  for (let at = from ?? document.querySelector('.stage'); at; at = at.parentElement) {
    if (scrolls(at)) return true;
  }
  return false;
}

/**
 * Enters presenter view on PageDown, the key that a presentation remote sends. The key is ignored in form fields,
 * dialogs and scrollable areas. Returns a function that removes the listener.
 */
export function enterPresenterOnPageDown(shell: PresenterShell): () => void {
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target } = event;
    if (key !== 'PageDown' || event.defaultPrevented) return;
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    const { embedded, page } = shell.app.store.getState();
    if (shell.screen.getState().isPresenterView || embedded || page !== null) return;
    const typed = 'input, textarea, select, dialog:not(.end-card)';
    if (target instanceof Element && target.closest(typed)) return;
    if (!isScrollable(target)) enterPresenterView(shell);
  };
  addEventListener('keydown', onKeyDown);
  return () => removeEventListener('keydown', onKeyDown);
}
