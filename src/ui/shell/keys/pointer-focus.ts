/**
 * Tracks controls focused by a pointer. The browser leaves focus on a clicked button, so a later Space would click
 * it again and pay twice.
 */
const CONTROL = 'button, a, input, summary, label, [role=button], [tabindex]';
/** Keys that move focus. After one of them, the focused control counts as focused by keyboard. */
const MOVES = new Set(['Tab', 'ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight', 'Home', 'End']);

export interface PointerFocus {
  /** True if `target` is in a control that got focus from a pointer, not the keyboard. */
  readonly is: (target: Element | null) => boolean;
  readonly stop: () => void;
}

/**
 * Tracks pointer presses in `root`. A pressed control keeps focus, for Tab and screen readers, but `data-pointed`
 * hides its focus ring, even after a panel returns focus to it.
 */
export function watchPointerFocus(root: Document): PointerFocus {
  // All controls clicked since focus last moved by keyboard. A set, because closing a panel refocuses the control that
  // opened it.
  const pointed = new Set<Element>();
  const forget = (): void => {
    for (const control of pointed) control.removeAttribute('data-pointed');
    pointed.clear();
  };
  const onPointerDown = ({ target }: Event): void => {
    const control = target instanceof Element ? target.closest(CONTROL) : null;
    // Clicking a label focuses its control.
    const pressed = control instanceof HTMLLabelElement ? control.control : control;
    if (!pressed) return;
    pointed.add(pressed);
    pressed.setAttribute('data-pointed', '');
  };
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    if (MOVES.has(key)) forget();
  };
  root.addEventListener('pointerdown', onPointerDown, true);
  root.addEventListener('keydown', onKeyDown, true);
  return {
    is: (target) => [...pointed].some((control) => control.contains(target)),
    stop: () => {
      root.removeEventListener('pointerdown', onPointerDown, true);
      root.removeEventListener('keydown', onKeyDown, true);
      forget();
    },
  };
}
