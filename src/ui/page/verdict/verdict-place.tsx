/** The opening's verdict board, lazy-loaded because the first steps do not show it. */
import { useCallback } from 'react';
import { lazyModule } from '../../../store/app/lazy-module.ts';
import { isPrelude } from '../../../store/run/first-run.ts';
import { useApp, useShell } from '../../base/context.ts';
import { useLazyMapPart } from '../../map/lazy-parts.tsx';
import './verdict.css';

export const verdictBoard = lazyModule(() => import('./verdict.tsx'));

export function VerdictPlace() {
  // A failed load is retried at the next opening step.
  const wanted = useApp(({ openingStep }) => !isPrelude(openingStep) && openingStep);
  const { store } = useShell().app;
  // Only show a notice; an open panel is unaffected by this failure and stays open.
  const reportLoadFailure = useCallback(
    () => store.setState({ notice: { key: 'notFetched', parameters: {} } }),
    [store],
  );
  const file = useLazyMapPart(verdictBoard, wanted, reportLoadFailure);
  return file ? <file.VerdictBoard /> : <div className="board" />;
}
