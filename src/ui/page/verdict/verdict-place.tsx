/** The place of the indicator board. What is on it comes late: the opening begins without it. */
import { late } from '../../../store/page/late.ts';
import { isPrelude } from '../../../store/run/first-run.ts';
import { useActions, useApp } from '../../base/context.ts';
import { useFile } from '../../map/late-parts.tsx';
import '../../base/replay.css';
import './verdict.css';

export const board = late(() => import('./verdict.tsx'));

export function VerdictPlace() {
  // One that could not be fetched is asked for again at the next beat, and after the next act.
  const wanted = useApp(({ beat, run }) => !isPrelude(beat) && (beat ?? run));
  const file = useFile(board, wanted, useActions().cannotOpen);
  return file ? <file.Verdict /> : <div className="board" />;
}
