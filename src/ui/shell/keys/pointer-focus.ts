/** Tracks controls focused by a pointer, so that a later Space does not click one again and pay twice. */
const CONTROL = 'button, a, input, summary, label, [role=button], [tabindex]';
/** Keys that move focus. After one of them, the focused control counts as focused by keyboard. */
const MOVES = new Set(['Tab', 'ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight', 'Home', 'End']);

export interface PointerFocus {
  readonly is: (target: Element | null) => boolean;
  readonly stop: () => void;
}

/** Marks pointer-pressed controls in `root` with `data-pointed`, which hides the focus ring but keeps the focus. */
export function watchPointerFocus(root: Document): PointerFocus {
  // Every control clicked since the keyboard last moved focus, as closing a panel may refocus an earlier one.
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
