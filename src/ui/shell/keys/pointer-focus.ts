/** CSS selector for the controls whose clicks are tracked, so that a later Space does not activate them again. */
const CONTROL = 'button, a, input, summary, label, [role=button], [tabindex]:not(.stage)';
/** Keys that move focus. After one of them, the focused control counts as focused by keyboard. */
const MOVES = new Set(['Tab', 'ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight', 'Home', 'End']);

/** Tracks which controls got the focus from a click or tap rather than from the keyboard. */
export interface PointerFocusTracker {
  readonly wasFocusedByPointer: (target: Element | null) => boolean;
  /**
   * Marks a control as focused by pointer. Use it when code moves the focus from a clicked control
   * to this one.
   */
  readonly add: (control: Element) => void;
  readonly stop: () => void;
}

/** Sets `data-pointed` on each clicked or tapped control in `root`, so that CSS can hide its focus ring. */
export function watchPointerFocus(root: Document): PointerFocusTracker {
  // Every control that was clicked since the keyboard last moved the focus. Remembering only the
  // last clicked control is not enough, because closing a panel may return the focus to one that
  // was clicked earlier.
  const pointed = new Set<Element>();
  const forget = (): void => {
    for (const control of pointed) control.removeAttribute('data-pointed');
    pointed.clear();
  };
  const add = (control: Element): void => {
    pointed.add(control);
    control.setAttribute('data-pointed', '');
  };
  const onPointerDown = ({ target }: Event): void => {
    const control = target instanceof Element ? target.closest(CONTROL) : null;
    // Clicking a label focuses its control, so treat that control as the one pressed.
    const pressed = control instanceof HTMLLabelElement ? control.control : control;
    if (pressed) add(pressed);
  };
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    if (MOVES.has(key)) forget();
  };
  root.addEventListener('pointerdown', onPointerDown, true);
  root.addEventListener('keydown', onKeyDown, true);
  return {
    wasFocusedByPointer: (target) =>
      [...pointed].some(
        (control) => control === target || (!control.matches('.stage') && control.contains(target)),
      ),
    add,
    stop: () => {
      root.removeEventListener('pointerdown', onPointerDown, true);
      root.removeEventListener('keydown', onKeyDown, true);
      forget();
    },
  };
}
