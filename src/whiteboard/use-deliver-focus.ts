/**
 * Moves the focus to another Deliver button after the user has activated a Deliver button with the
 * keyboard and it has disappeared. By default the page would focus the nearest control. That is
 * often a Drop button, so pressing Enter again would drop a message.
 */
import { useLayoutEffect, useRef } from 'react';
import type { MouseEvent } from 'react';

const buttonsIn = (list: Element): HTMLElement[] => [
  ...list.querySelectorAll<HTMLElement>('[data-delivers]'),
];

/**
 * Focuses the Deliver button of a new message if there is any, otherwise the next button in the
 * list, otherwise the last. If only blocked messages are left, it focuses the page itself.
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
export function useDeliverFocus(): (press: MouseEvent<HTMLElement>) => void {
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
