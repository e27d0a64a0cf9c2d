/**
 * Guides a first-time user of the whiteboard: from the initial write, to partitioning the network,
 * to a stale read, and then to switching to CP.
 */
import { isEqualIgnoringKeyOrder } from '../formats/lesson/exercise-rules.ts';
import { DEFAULT_BOARD_SETTINGS } from './model.ts';
import type { BoardView } from './model/viewer.ts';

/** Returns the hint for the next guided step, or null once the user has departed from those steps. */
export function nextTutorialHint(view: BoardView): 'afterCut' | 'afterRead' | null {
  const { settings, labels, actions, step, offers, verdicts, puzzle } = view;
  const [write, cut, read, later] = actions;
  const isOpening =
    settings.mode === DEFAULT_BOARD_SETTINGS.mode &&
    isEqualIgnoringKeyOrder(labels, {}) &&
    write?.kind === 'request' &&
    isEqualIgnoringKeyOrder(
      [write.client, write.replica, write.request.kind],
      ['asha', 'worli', 'change'],
    );
  if (!isOpening || puzzle || later || step < actions.length || cut?.kind !== 'cut') return null;
  const [near = [], far = []] = offers.sides ?? [];
  const isApart = near.includes('worli') && far.includes('vashi') && !near.includes('ravi');
  if (!isApart) return null;
  if (!read) return 'afterCut';
  return verdicts.consistency.isLinearizable ? null : 'afterRead';
}
