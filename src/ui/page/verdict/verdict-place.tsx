/** Lazy-loads the guided intro's linearizability result box, which its first steps do not show. */
import { useCallback } from 'react';
import { lazyModule } from '../../../store/app/lazy-module.ts';
import { isPrelude } from '../../../store/run/first-run.ts';
import { useApp, useShell } from '../../base/context.ts';
import { useLazyMapPart } from '../../map/lazy-parts.tsx';
import './verdict.css';

export const verdictBoard = lazyModule(() => import('./verdict.tsx'));

export function VerdictPlace() {
  // `wanted` tells when to lazy-load the verdict component. It holds the current intro step instead of `true`, so that
  // it changes at each step, which retries a load that failed.
  const wanted = useApp(({ openingStep }) => !isPrelude(openingStep) && openingStep);
  const { store } = useShell().app;
  // On a load failure only show a notice; any open panel is unaffected and stays open.
  const reportLoadFailure = useCallback(
    () => store.setState({ notice: { key: 'notFetched', parameters: {} } }),
    [store],
  );
  const file = useLazyMapPart(verdictBoard, wanted, reportLoadFailure);
  return file ? <file.VerdictBoard /> : <div className="board" />;
}
