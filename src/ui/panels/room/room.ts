/** Shown to a room: full screen, and all that a lecturer needs, which comes late: nobody else does. */
import type { ShellContext } from '../../base/context.ts';

type Shown = Pick<ShellContext, 'app' | 'screen'>;

/** `entered` is called once the page is in room view. */
export function enterRoom(shell: Shown, entered?: () => void): void {
  const { actions, store } = shell.app;
  const { sound } = store.getState();
  actions.setSound(true);
  // Only a press may ask for it. Some browsers refuse it inside frames: the type is large all the same.
  document.documentElement.requestFullscreen?.().catch(() => undefined);
  import('./present.ts').then(({ present }) => {
    present(shell, sound);
    entered?.();
  }, actions.cannotOpen);
}

/** Whether the key would move what is read there. */
const scrolls = (element: Element): boolean =>
  element.scrollHeight > element.clientHeight &&
  (element === document.documentElement || /auto|scroll/.test(getComputedStyle(element).overflowY));

/** Where nothing was pressed yet, it is the page's own part that would move: on small screens the stage. */
function isRead(target: EventTarget | null): boolean {
  const from = target instanceof Element && target !== document.body ? target : null;
  for (let at = from ?? document.querySelector('.stage'); at; at = at.parentElement) {
    if (scrolls(at)) return true;
  }
  return false;
}

/**
 * Whoever has nothing but a clicker begins with it, unless the key means something where it is pressed: on the
 * line of time, in what scrolls, or within another page, which it moves. Returns the undo.
 */
export function hearFirstClick(shell: Shown): () => void {
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target } = event;
    if (key !== 'PageDown' || event.defaultPrevented) return;
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    if (shell.screen.getState().room || shell.app.store.getState().embedded) return;
    const typed = 'input, textarea, select, dialog:not(.end-card)';
    if (target instanceof Element && target.closest(typed)) return;
    if (!isRead(target)) enterRoom(shell);
  };
  addEventListener('keydown', onKeyDown);
  return () => removeEventListener('keydown', onKeyDown);
}
