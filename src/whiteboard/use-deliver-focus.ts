/**
 * Keeps the keyboard focus on the Deliver buttons. A Deliver button disappears once it is pressed,
 * and by default the page would then focus the nearest control. That is often a Drop button, so
 * pressing Enter again would drop a message. This hook moves the focus to another Deliver button
 * instead.
 */
import { useLayoutEffect, useRef } from 'react';
import type { MouseEvent } from 'react';

const buttonsIn = (list: Element): HTMLElement[] => [
  ...list.querySelectorAll<HTMLElement>('[data-delivers]'),
];

/**
 * Focuses another Deliver button: that of a new message if there is one, otherwise the next button
 * in the list, otherwise the last. Blocked messages have no Deliver button to focus, so if only
 * those are left, the page itself gets the focus.
 */
function focusAnother(list: Element, before: readonly HTMLElement[], position: number): void {
  const buttons = buttonsIn(list);
  const next =
    buttons.find((button) => !before.includes(button)) ?? buttons[position] ?? buttons.at(-1);
  if (next) next.focus();
  else if (list.querySelector('.board-message'))
    list.closest('main')?.focus({ preventScroll: true });
}

/**
 * A hook for a message's row. Call the returned function whenever the row's Deliver button is
 * activated.
 */
export function useFocusNextDeliverButton(): (press: MouseEvent<HTMLElement>) => void {
  const passOn = useRef<() => void>(null);
  // Move the focus in a microtask after this row unmounts, because the rows that replace it are in
  // the DOM only once React has finished its update.
  useLayoutEffect(() => () => queueMicrotask(() => passOn.current?.()), []);
  return ({ currentTarget: button, detail: clicks }) => {
    const list = button.closest('.board-message')?.parentElement;
    if (!list || clicks > 0 || document.activeElement !== button) return;
    const before = buttonsIn(list);
    passOn.current = () => {
      if (document.activeElement === document.body)
        focusAnother(list, before, before.indexOf(button));
    };
  };
}
