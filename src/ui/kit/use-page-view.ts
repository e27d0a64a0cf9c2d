/**
 * Saves a page's expanded sections, scroll position and focus in the browser's history entry, and
 * restores them when the user comes back.
 *
 * A control is saved as its text plus an index, such as the third button with the text "Open".
 */
import { useEffect } from 'react';
import type { RefObject } from 'react';
import { historyEntryPageView, updateHistoryEntry } from '../../app/routes/browser-history.ts';
import type { PageControlId, PageViewState } from '../../app/state/page.ts';

const CONTROLS = 'summary, button, a';
const EXPANDED = 'details[open] > summary, [aria-expanded=true]:not([aria-haspopup])';

const controlsWithLabel = (main: HTMLElement, label: string): HTMLElement[] =>
  [...main.querySelectorAll<HTMLElement>(CONTROLS)].filter(
    (control) => control.textContent === label,
  );

function keyOf(main: HTMLElement, control: HTMLElement): PageControlId {
  const label = control.textContent;
  return [label, controlsWithLabel(main, label).indexOf(control)];
}

function viewOf(main: HTMLElement, pressed: HTMLElement): PageViewState {
  return {
    page: main.dataset['page']!,
    scrollTop: main.scrollTop,
    expanded: [...main.querySelectorAll<HTMLElement>(EXPANDED)]
      // Leave out the pressed control, because this press is about to collapse its section.
      .filter((control) => control !== pressed)
      .map((control) => keyOf(main, control)),
    pressed: main.contains(pressed) ? keyOf(main, pressed) : null,
  };
}

/**
 * Restores a saved view, and focuses the control that the user pressed last. Returns false, and
 * does nothing, if that control has not been rendered yet.
 */
function restoreView(main: HTMLElement, { scrollTop, expanded, pressed }: PageViewState): boolean {
  const find = ([label, index]: PageControlId) => controlsWithLabel(main, label)[index];
  const control = pressed && find(pressed);
  if (pressed && !control) return false;
  for (const toggle of expanded.map(find)) {
    if (toggle?.localName === 'summary') toggle.closest('details')!.open = true;
    else if (toggle?.getAttribute('aria-expanded') === 'false') toggle.click();
  }
  control?.focus({ preventScroll: true });
  main.scrollTop = scrollTop;
  // Scroll again on the next frame, because the expanded sections may not have been rendered yet.
  requestAnimationFrame(() => (main.scrollTop = scrollTop));
  return true;
}

/** Restores the page's expanded sections, scroll position and focus when the user returns to it. */
export function useRestorePageViewState(page: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const main = page.current!;
    const view = historyEntryPageView();
    let isRestoring = false;
    const restore = (): void => {
      if (view?.page !== main.dataset['page']) return observer.disconnect();
      isRestoring = true;
      if (restoreView(main, view!)) observer.disconnect();
      isRestoring = false;
    };
    const observer = new MutationObserver(restore);
    observer.observe(main, { childList: true, characterData: true, subtree: true });
    // Restore after the page's own effects have run, because they may focus its first field.
    queueMicrotask(restore);
    // Save the view on every click, in the capture phase, before the click can leave the page.
    // Activating a control with the keyboard also fires a click.
    const remember = ({ target }: Event): void => {
      const pressed = target instanceof Element && target.closest<HTMLElement>(CONTROLS);
      if (isRestoring || !pressed) return;
      observer.disconnect();
      updateHistoryEntry({ view: viewOf(main, pressed) });
    };
    const stopRestoring = (): void => observer.disconnect();
    document.addEventListener('click', remember, true);
    document.addEventListener('keydown', stopRestoring);
    return () => {
      observer.disconnect();
      document.removeEventListener('click', remember, true);
      document.removeEventListener('keydown', stopRestoring);
    };
  }, [page]);
}
