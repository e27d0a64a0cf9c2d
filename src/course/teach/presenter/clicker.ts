/** Handles a presentation remote's keys: next, back, blank screen, restart and exit. Some remotes send arrow keys. */
import type { App } from '../../../app/state/app.ts';
import { loadPresenterMessages } from './text/load.ts';
import type { ShellContext } from '../../../ui/kit/context.ts';
import { CLICKER_ATTRIBUTE } from '../../../ui/kit/focus.ts';
import { hasOpenPopup } from '../../../ui/kit/popup/use-popup.ts';
import { stepPresentationBack, advancePresentation } from './presenter-navigation.ts';
import { inLesson, inOpening } from '../../../app/player/guided.ts';
import type { State } from '../../../app/state/state.ts';

type PresenterShell = Pick<ShellContext, 'app' | 'screen'>;

const page = document.documentElement;

/**
 * The attribute that is set on `<html>` once the presenter has advanced with a key or a clicker (a
 * presentation remote). It stays until the presentation ends, and makes the playground hide its
 * Next button.
 */
const HAS_CLICKER = 'data-has-clicker';

const FORWARD_KEYS: ReadonlySet<string> = new Set(['PageDown', 'ArrowRight', 'ArrowDown']);
const BACK_KEYS: ReadonlySet<string> = new Set(['PageUp', 'ArrowLeft', 'ArrowUp']);

/** A selector for text inputs, in which the presentation remote's keys are not intercepted. */
const TEXT_INPUTS = 'input:not([type=radio], [type=checkbox], .dial *), textarea, .code-editor';
/**
 * Controls that handle the arrow keys themselves once the user has focused them by keyboard. Anywhere else, the arrow
 * keys step through the presentation.
 */
const HAS_ARROWS = 'input, select, summary, [role=slider], [tabindex="0"], [role=button]';

const isAsking = ({ guided, isSeeking }: State): boolean =>
  guided?.prompt === 'answer' && !isSeeking;

function setBlanked(app: App, blank: boolean): void {
  page.toggleAttribute('data-blanked', blank);
  app.actions.suspendPlayback(blank);
}

/** Restarts the run and shows a notice with Undo, in case the presenter pressed the key by accident. */
async function startAgain({ store, actions }: App): Promise<void> {
  const { guided, lock, language } = store.getState();
  actions.restart();
  const { again } = await loadPresenterMessages(language);
  // Offer Undo only if the restart can lose the user's work. There is no work to lose in the
  // opening (the first-visit introduction) or in a read-only shared run.
  const undo = !inOpening({ guided }) && lock === 'none' ? ({ action: 'undo' } as const) : {};
  store.setState({ notice: { key: 'told', parameters: { story: again }, ...undo } });
}

/** Scrolls the open panel or glossary entry, or closes it if it can scroll no further. Returns false if none is open. */
function scrollOpenDialog(
  { app: { store, actions }, screen }: PresenterShell,
  direction: 1 | -1,
): boolean {
  const entry = document.querySelector('.term-dialog');
  const open = entry ?? document.querySelector('dialog[open]:not(.end-card), .page:not([inert])');
  if (!open || (!entry && store.getState().panel === null)) return false;
  const text = [open, ...open.querySelectorAll('.panel-inside')].find(
    ({ scrollHeight, clientHeight }) => scrollHeight > clientHeight + 1,
  );
  const before = text?.scrollTop;
  text?.scrollBy({ top: direction * text.clientHeight * 0.8, behavior: 'instant' });
  if (text?.scrollTop !== before) return true;
  if (entry) screen.setState({ glossaryTerm: null });
  else actions.openPanel(null);
  return true;
}

/** Returns true if Escape has something to close before it may end presenter view. */
export function hasSomethingToClose({ app, screen }: PresenterShell): boolean {
  const { isDrawingCut, glossaryTerm } = screen.getState();
  return (
    hasOpenPopup() || isDrawingCut || glossaryTerm !== null || app.store.getState().panel !== null
  );
}

export function listenToPresenterKeys(shell: PresenterShell, leave: () => void): () => void {
  const { app, screen } = shell;
  const { store } = app;
  const isBlank = (): boolean => page.hasAttribute('data-blanked');
  const keyActions: Readonly<Record<string, () => void>> = {
    b: () => setBlanked(app, true),
    r: () => void startAgain(app).catch(app.actions.reportPanelLoadFailure),
    Escape: leave,
  };
  const actionOf = (key: string): (() => void) | undefined => {
    // An open page may have registered its own handlers for stepping, which take precedence.
    const { PageDown: next, PageUp: back } = screen.getState().keyHandlers;
    if (FORWARD_KEYS.has(key))
      return next ?? (() => scrollOpenDialog(shell, 1) || advancePresentation(shell));
    if (BACK_KEYS.has(key))
      return back ?? (() => scrollOpenDialog(shell, -1) || stepPresentationBack(shell));
    return keyActions[key.length === 1 ? key.toLowerCase() : key];
  };
  const isTaken = ({ target, key }: KeyboardEvent): boolean => {
    const on = (kinds: string): boolean => target instanceof Element && !!target.closest(kinds);
    const { singleKeys } = store.getState();
    if (on(TEXT_INPUTS)) return true;
    if (key.startsWith('Arrow')) return on(HAS_ARROWS) && !on('[data-pointed]');
    if (key.startsWith('Page')) return false;
    if (key === 'Escape') return hasSomethingToClose(shell) || on('.toast.moment');
    return !singleKeys || on('dialog:not(.end-card), .page');
  };
  // Ignore a key press that was made before the current prediction question appeared. On a slow
  // machine the presenter may press twice, and the second press would skip the question before
  // anyone has seen it.
  let askedAt = 0;
  const stopWatching = store.subscribe((now, before) => {
    if (isAsking(now) && !isAsking(before)) askedAt = new Event('asked').timeStamp;
  });
  const isEarly = ({ key, timeStamp }: KeyboardEvent): boolean => {
    const state = store.getState();
    return (
      FORWARD_KEYS.has(key) &&
      inLesson(state) &&
      state.guided?.prompt === 'answer' &&
      (state.isSeeking || timeStamp < askedAt)
    );
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
    const action = actionOf(event.key);
    page.removeAttribute(CLICKER_ATTRIBUTE);
    if (isBlank()) setBlanked(app, false);
    else if (!action || isTaken(event)) return;
    else if (!isEarly(event)) action();
    page.setAttribute(CLICKER_ATTRIBUTE, '');
    if (FORWARD_KEYS.has(event.key)) page.setAttribute(HAS_CLICKER, '');
    event.preventDefault();
    event.stopPropagation();
  };
  const onPress = (): void => {
    if (isBlank()) setBlanked(app, false);
  };
  // Use the capture phase to run before the global shortcuts, which share some keys.
  addEventListener('keydown', onKeyDown, true);
  addEventListener('pointerdown', onPress, true);
  return () => {
    stopWatching();
    page.removeAttribute(HAS_CLICKER);
    page.removeAttribute(CLICKER_ATTRIBUTE);
    removeEventListener('keydown', onKeyDown, true);
    removeEventListener('pointerdown', onPress, true);
    onPress();
  };
}
