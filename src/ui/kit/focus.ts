/**
 * Attributes and helpers for components that cooperate with `ui/shell/access/keep-focus.ts`. That
 * module moves the keyboard focus to another control when the focused control disappears.
 */

/**
 * Marks the control that the user is expected to use next. The control gets the focus when it
 * appears, unless the focus is already on another control.
 */
export const TAKES_FOCUS_PROPS = { 'data-takes-focus': '' } as const;

/**
 * Marks a control that disappears after one press. When it disappears, the focus moves to the
 * element marked with `RESULT_FOCUS_TARGET_PROPS`. Without this mark, the focus would move to a
 * neighbouring control. A user who pressed Enter twice would then activate that control by
 * accident.
 */
export const MOVES_FOCUS_TO_RESULT_PROPS = { 'data-leads-to-result': '' } as const;
/** Marks the element that gets the focus after a `MOVES_FOCUS_TO_RESULT_PROPS` control disappears. */
export const RESULT_FOCUS_TARGET_PROPS = { 'data-focus-result': '' } as const;

export const isElementVisible = (element: Element): boolean =>
  element.closest('[hidden]') === null &&
  (element.checkVisibility?.({ visibilityProperty: true }) ?? true);

export const canHoldFocus = (element: Element): element is HTMLElement | SVGElement =>
  element.isConnected &&
  !element.matches(':disabled') &&
  element.closest('[inert]') === null &&
  isElementVisible(element);

/**
 * Returns true if no control has the focus. The focus is then either on `<body>`, or on a container
 * that holds it temporarily because the focused control has disappeared.
 */
export const isFocusLost = (): boolean =>
  document.activeElement?.matches('body, [data-focus-waits]') ?? true;

/**
 * The name of an attribute on the root element. The attribute is set if the last key press came
 * from a presentation remote (clicker). Such key presses do not mean that the user is navigating by
 * keyboard focus.
 */
export const CLICKER_ATTRIBUTE = 'data-by-clicker';
