/** The page's single keyboard listener. Single-key shortcuts are ignored while typing or if disabled. */
import type { StoreApi } from 'zustand/vanilla';
import type { App } from '../../../app/state/app.ts';
import type { State } from '../../../app/state/state.ts';
import { isPanelKey, handleShortcutKey } from '../../kit/commands.ts';
import type { Screen } from '../../kit/screen.ts';
import { watchPointerFocus } from './pointer-focus.ts';
import { inOpening } from '../../../app/player/guided.ts';

/**
 * Returns whether a run is shown. Until then, a key press would act on a placeholder that is about
 * to be replaced.
 */
const hasRun = ({ summary, seekStatus }: State): boolean =>
  summary.traceHash !== '' && seekStatus === null;

/**
 * Attaches the keyboard listeners and returns a cleanup function. `early` holds the key presses made before this module
 * loaded; they are replayed once a run is shown.
 */
export function attachKeys(
  app: App,
  screen: StoreApi<Screen>,
  early?: readonly KeyboardEvent[],
  pointed = watchPointerFocus(document),
): () => void {
  let waiting = early && [...early];
  const release = (): void => {
    if (!waiting || !hasRun(app.store.getState())) return;
    const keys = waiting;
    waiting = undefined;
    for (const event of keys) handle(event);
  };
  // Replay the queued key presses (`waiting`) in a microtask, so that they run after the store update, not during it.
  const unwatch = app.store.subscribe(() => waiting && queueMicrotask(release));
  const onKeyDown = (event: KeyboardEvent): void => {
    if (waiting) waiting.push(event);
    else handle(event);
  };
  const handle = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    const target = event.target instanceof Element ? event.target : null;
    // Returns true if the focused element should handle Enter or Space itself: it matches the
    // selector `kinds`, and it did not get the focus from a click or tap.
    const own = (kinds: string): boolean =>
      !pointed.wasFocusedByPointer(target) && target?.closest(kinds) != null;
    if (handleKey(app, screen, event, target, own)) event.preventDefault();
  };
  // Prevent the keyup of Space too, if Space was used as a shortcut. Some browsers click the
  // focused button on keyup, even though the keydown was prevented.
  const onKeyUp = (event: KeyboardEvent): void => {
    const target = event.target instanceof Element ? event.target : null;
    if (event.key === ' ' && pointed.wasFocusedByPointer(target) && shortcutsActive(app, target))
      event.preventDefault();
  };
  document.addEventListener('keydown', onKeyDown);
  document.addEventListener('keyup', onKeyUp);
  release();
  return () => {
    unwatch();
    document.removeEventListener('keydown', onKeyDown);
    document.removeEventListener('keyup', onKeyUp);
    pointed.stop();
  };
}

/** Elements in which single-key shortcuts are disabled. Modeless panels leave them enabled. */
const NO_SHORTCUTS = 'input:not([type=radio]), select, textarea, dialog:not([data-modeless])';

function shortcutsActive(app: App, target: Element | null): boolean {
  const { singleKeys } = app.store.getState();
  return singleKeys && !target?.closest(NO_SHORTCUTS);
}

function handleKey(
  app: App,
  screen: StoreApi<Screen>,
  event: KeyboardEvent,
  target: Element | null,
  own: (kinds: string) => boolean,
): boolean {
  const { guided, panel, page } = app.store.getState();
  if (event.key === 'Enter') {
    // Enter advances the opening (the guided introduction), but not on key repeat or while a panel
    // is open.
    if (event.repeat || !inOpening({ guided }) || panel !== null || target?.closest('dialog'))
      return false;
    if (own('button, a, input, select, summary, [tabindex]:not(.stage)')) return false;
    app.actions.proceed();
    return true;
  }
  if (!shortcutsActive(app, target)) return false;
  // A `page` (a main section of the app) hides the run. While one is open, allow only the keys that
  // open panels, so that no key changes the hidden run.
  if (page !== null && !isPanelKey(event.key)) return false;
  // If a control has keyboard focus, Space must activate that control, so do not treat it as a shortcut.
  if (event.key === ' ' && own('button, a, input, summary, [role=button]')) return false;
  return handleShortcutKey(event, { app, screen, target });
}
