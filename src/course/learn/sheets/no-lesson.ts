import { useEffect } from 'react';
import { useActions } from '../../../ui/kit/context.ts';

/**
 * Closes the current panel. A lesson's panel renders this if it has nothing to show, as when the
 * browser's Forward button reopens it after the lesson has ended.
 */
export function ClosePanelOnMount() {
  const { openPanel } = useActions();
  useEffect(() => openPanel(null), [openPanel]);
  return null;
}
