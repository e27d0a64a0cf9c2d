/** Lazy-loads the box that shows the linearizability result. The guided intro's first steps do not need it. */
import { useCallback } from 'react';
import { lazyModule } from '../../../store/app/lazy-module.ts';
import { isPrelude } from '../../../store/run/first-run.ts';
import { useApp, useShell } from '../../base/context.ts';
import { useLazyMapPart } from '../../map/lazy-parts.tsx';
import './verdict.css';

export const verdictBoard = lazyModule(() => import('./verdict.tsx'));

export function VerdictPlace() {
  // Truthy once the guided intro needs the linearizability result. It is the step id, so each step retries a failed
  // load.
  const wanted = useApp(({ openingStep }) => !isPrelude(openingStep) && openingStep);
  const { store } = useShell().app;
  // If loading fails, show a notice but leave any open panel open.
  const reportLoadFailure = useCallback(
    () => store.setState({ notice: { key: 'notFetched', parameters: {} } }),
    [store],
  );
  const file = useLazyMapPart(verdictBoard, wanted, reportLoadFailure);
  return file ? <file.VerdictBoard /> : <div className="board" />;
}
