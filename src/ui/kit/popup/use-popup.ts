import { useEffect, useEffectEvent, useRef } from 'react';
import type { RefObject } from 'react';

interface PopupOptions {
  /** Whether the popup is open. Only needed for a popup that stays mounted while it is closed. */
  readonly isOpen?: boolean;
  /**
   * Returns the control that opens the popup. A press on this control does not count as a press
   * outside the popup. When the popup closes, this control gets the focus. If `trigger` is omitted,
   * the focus returns to the element that had it before the popup opened.
   */
  readonly trigger?: () => Element | null | undefined;
  /** The element that gets the focus when the popup opens. By default, the focus does not move. */
  readonly initialFocus?: 'popup' | 'first-button';
  /**
   * A CSS selector for elements outside the popup that may take the focus without closing the
   * popup.
   */
  readonly allowsFocusOn?: string;
  readonly onClose: () => void;
}

/** The open popups, from outermost to innermost. */
const openPopups: RefObject<HTMLElement | null>[] = [];

export const hasOpenPopup = (): boolean => openPopups.length > 0;

function focus(element: Element | null | undefined): void {
  if (element instanceof HTMLElement || element instanceof SVGElement)
    element.focus({ preventScroll: true });
}

/**
 * Closes a popup when the user presses outside it, moves the focus out of it, or presses Escape.
 * Escape closes only the innermost popup, and restores the focus.
 *
 * Returns a function that closes the popup and restores the focus. The popup's own buttons should
 * call this function.
 */
export function usePopupDismissal(
  popup: RefObject<HTMLElement | null>,
  { isOpen = true, trigger, initialFocus, allowsFocusOn, onClose }: PopupOptions,
): () => void {
  const focusedBefore = useRef<Element | null>(null);
  const mayHoldFocus = (element: Element | null): boolean =>
    allowsFocusOn !== undefined && element?.closest(allowsFocusOn) != null;
  const close = (): void => {
    // If the popup is a modal dialog, close it before restoring the focus. While it is open,
    // nothing behind it can take the focus.
    if (popup.current instanceof HTMLDialogElement) popup.current.close();
    if (!mayHoldFocus(document.activeElement)) focus(trigger?.() ?? focusedBefore.current);
    onClose();
  };
  // Use effect events so that the listeners are not re-added on each render. A listener that is
  // re-added during a press would miss that press.
  const onPressOrFocus = useEffectEvent(({ type, target }: Event): void => {
    if (!(target instanceof Element)) return;
    const isInside = [popup.current, trigger?.()].some((part) => part?.contains(target));
    if (!isInside && !(type === 'focusin' && mayHoldFocus(target))) onClose();
  });
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || openPopups.at(-1) !== popup) return;
    // Stop the event, so that the same Escape does not also close the panel or page underneath.
    event.preventDefault();
    event.stopPropagation();
    close();
  });
  useEffect(() => {
    if (!isOpen) return undefined;
    const element = popup.current;
    if (!element?.contains(document.activeElement)) focusedBefore.current = document.activeElement;
    if (initialFocus) focus(initialFocus === 'popup' ? element : element?.querySelector('button'));
    openPopups.push(popup);
    // Listen in the capture phase, because the map stops the propagation of its pointer events.
    addEventListener('pointerdown', onPressOrFocus, true);
    addEventListener('focusin', onPressOrFocus, true);
    addEventListener('keydown', onKeyDown, true);
    return () => {
      openPopups.splice(openPopups.indexOf(popup), 1);
      removeEventListener('pointerdown', onPressOrFocus, true);
      removeEventListener('focusin', onPressOrFocus, true);
      removeEventListener('keydown', onKeyDown, true);
    };
  }, [popup, isOpen, initialFocus]);
  return close;
}
