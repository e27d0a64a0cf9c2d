/**
 * Moves the keyboard focus to a sensible place when the focused control is removed, hidden or
 * disabled. Otherwise the browser would reset the focus to the start of the page.
 *
 * Whenever a control gets the focus, this module records the control's ancestors and the page's Tab
 * stops. If the control later disappears, the focus goes to the first of the following that exists:
 * - a control that asks for the focus with `TAKES_FOCUS_PROPS` (called `asked` in this file)
 * - a neighbouring control
 * - a container, which holds the focus until a control asks for it
 */
import { CLICKER_ATTRIBUTE, canHoldFocus } from '../../kit/focus.ts';
import type { PointerFocusTracker } from '../keys/pointer-focus.ts';
import { watchPageMutations } from './watch-page.ts';

type Focusable = HTMLElement | SVGElement;

/**
 * The delay before checking the focus. Some components move the focus themselves, and the delay
 * lets them do so first.
 */
const CHECK_EVERY_MS = 80;
const TAB_STOPS =
  ':is(a[href], button, input:not([type=radio]), :checked, select, textarea, summary, [tabindex]):not(option, [tabindex="-1"])';
const ASKED = '[data-takes-focus]';

const all = (selector: string, within: ParentNode = document): Element[] => [
  ...within.querySelectorAll(selector),
];

/** The focused control, and a snapshot of the page from when the control got the focus. */
interface FocusSnapshot {
  readonly control: Element;
  readonly ancestors: readonly Element[];
  readonly stops: readonly Element[];
  readonly asked: readonly Element[];
}

function placeOf(control: Element): FocusSnapshot {
  const ancestors = [];
  for (let at = control.parentElement; at && !at.matches('main, #root'); at = at.parentElement)
    ancestors.push(at);
  return { control, ancestors, stops: all(TAB_STOPS), asked: all(ASKED).filter(canHoldFocus) };
}

/**
 * Finds a replacement for a control that has disappeared. The search starts in the control's parent
 * and widens to each further ancestor. Within an ancestor, it prefers a newly added control, then
 * the next control in Tab order, and then the previous one.
 */
function neighbourOf({ control, ancestors, stops }: FocusSnapshot): Focusable | undefined {
  const earlier = new Set(stops);
  const index = stops.indexOf(control);
  const around = [...stops.slice(index + 1), ...stops.slice(0, Math.max(0, index)).toReversed()];
  return ancestors
    .flatMap((part) => [
      ...all(TAB_STOPS, part).filter((stop) => !earlier.has(stop)),
      ...around.filter((stop) => part.contains(stop)),
    ])
    .find(canHoldFocus);
}

/**
 * Returns a container that can hold the focus until a control takes it. In order of preference,
 * this is one of the `results` elements, the enclosing dialog, or the main area. The container is
 * made focusable for as long as it has the focus.
 */
function waitingPlace(
  { ancestors }: FocusSnapshot,
  results: readonly Element[],
): Focusable | undefined {
  const own = ancestors.filter((part) => part.matches('dialog[open]'));
  const part = [...results, ...own, ...all('main'), ...all('dialog[open]')].find(canHoldFocus);
  if (!part) return undefined;
  const added = ['data-focus-waits', ...(part.hasAttribute('tabindex') ? [] : ['tabindex'])];
  for (const name of added) part.setAttribute(name, name === 'tabindex' ? '-1' : '');
  const listener = new AbortController();
  const release = (): void => {
    // Ignore the blur event that fires when the whole window loses the focus.
    if (document.activeElement === part) return;
    listener.abort();
    for (const name of added) part.removeAttribute(name);
  };
  part.addEventListener('blur', release, { signal: listener.signal });
  return part;
}

/**
 * Scrolls a newly focused control into view. Components often focus with `preventScroll`, because
 * they assume that the whole page fits in the window. At a high zoom level, the page does not fit.
 */
function bringIntoView(control: Element): void {
  const { top, bottom } = control.getBoundingClientRect();
  if (bottom <= 0 || top >= innerHeight) control.scrollIntoView?.({ block: 'nearest' });
}

/** Starts watching the focus, and returns a function that stops it. */
export function attachFocusKeeper(pointer: PointerFocusTracker): () => void {
  let place: FocusSnapshot | null = null;
  let isByPointer = false;
  let isNew = false;

  function check(): void {
    // Do nothing unless this document has the focus. In an iframe, the focus may be in the
    // embedding page.
    if (!place || !document.hasFocus()) return;
    const { control, asked } = place;
    const isGone = !canHoldFocus(control);
    const { activeElement } = document;
    if (activeElement !== control && !(isGone && activeElement === document.body)) {
      place = null;
      return;
    }
    if (isNew && !isGone && !isByPointer) bringIntoView(control);
    isNew = false;
    const wasAsked = asked.includes(control);
    const isSpent = control.matches('[data-focus-waits]') || (wasAsked && !control.matches(ASKED));
    if (!isGone && !isSpent) return;
    const isPressed = isByPointer || document.documentElement.hasAttribute(CLICKER_ATTRIBUTE);
    // After a pointer press or a key on a presentation remote (`isPressed`), move the focus only to
    // a button. The remote sends arrow keys, which a focused map or radio group would consume.
    const wanted = all(isPressed ? `button${ASKED}` : ASKED).filter(canHoldFocus);
    const hasResult = !isPressed && control.matches('[data-leads-to-result]');
    // `wasAsked` means that the control that disappeared belonged to a guided step. Never move the
    // focus to such a control's neighbour: that is the Pause button, which a second Enter would
    // press by accident.
    const next =
      (wasAsked ? wanted[0] : wanted.find((candidate) => !asked.includes(candidate))) ??
      (isGone && !wasAsked && !isPressed && !hasResult ? neighbourOf(place) : undefined) ??
      (isGone ? waitingPlace(place, hasResult ? all('[data-focus-result]') : []) : undefined);
    if (!next) return;
    if (isPressed) pointer.add(next);
    next.focus({ preventScroll: isPressed || next.matches('main') });
  }

  const watch = watchPageMutations(CHECK_EVERY_MS, check);
  const listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  const notePlace = (): void => {
    const { activeElement: control } = document;
    if (!control || control === document.body) return;
    place = placeOf(control);
    isByPointer = pointer.wasFocusedByPointer(control);
    isNew = true;
    watch.again();
  };
  document.addEventListener('focusin', notePlace, options);
  document.addEventListener('focusout', watch.again, options);
  // Check again on resize, because a smaller window or a larger font can hide controls too.
  addEventListener('resize', watch.again, options);
  notePlace();
  return () => {
    watch.stop();
    listeners.abort();
  };
}
