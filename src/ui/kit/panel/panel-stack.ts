/**
 * The stack of panels that the user passed through to reach the open panel. The panel's Back button
 * uses it.
 */
import { createContext } from 'react';
import { panelContainingTab } from '../../../app/state/panels.ts';
import type { PanelId } from '../../../app/state/state.ts';

export interface PanelStack {
  /** The panels that led to the current one, oldest first. */
  readonly previous: readonly PanelId[];
  /** The panel that the user has just closed by pressing Back, or null. */
  readonly justClosed: PanelId | null;
}

export const EMPTY_PANEL_STACK: PanelStack = { previous: [], justClosed: null };

/**
 * Returns the new stack of earlier panels after the user moves from the panel `open` to the panel
 * `next`. Normally `open` is pushed. But if `next` is already on the stack, the user has gone back,
 * so the stack is popped down to `next`.
 */
export function nextPanelStack(
  stack: PanelStack,
  open: PanelId | null,
  next: PanelId | null,
): PanelStack {
  if (open === null || next === null) return EMPTY_PANEL_STACK;
  if (panelContainingTab(open) === panelContainingTab(next)) return stack;
  const known = stack.previous.findIndex(
    (panel) => panelContainingTab(panel) === panelContainingTab(next),
  );
  if (known !== -1) return { previous: stack.previous.slice(0, known), justClosed: open };
  return { previous: [...stack.previous, open], justClosed: null };
}

export const PanelStackContext = createContext<PanelStack>(EMPTY_PANEL_STACK);
