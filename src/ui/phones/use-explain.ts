import { inOpening } from '../../app/player/guided.ts';
import type { PhoneState } from '../../app/state/state.ts';
import { useActions, useApp } from '../kit/context.ts';

/**
 * Returns a callback that opens the space-time diagram of the client's last request, or undefined
 * if there is nothing to explain.
 *
 * The guided introduction has no diagram. During the introduction, the callback opens the list of
 * operations instead, and is returned only if the request failed.
 */
export function useExplainLastRequest({ lastOperation }: PhoneState): (() => void) | undefined {
  const { openPanel } = useActions();
  const isOpening = useApp(inOpening);
  if (!lastOperation?.outcome || (isOpening && lastOperation.why === undefined)) return undefined;
  return () => openPanel(isOpening ? 'operations' : 'space-time', [lastOperation.id]);
}
