/** Where notices are told. The place is there from the start: what comes into it later is read aloud. */
import { late } from '../../../store/page/late.ts';
import { isPrelude } from '../../../store/run/first-run.ts';
import { useApp, useWords } from '../../base/context.ts';
import { useFile } from '../../map/late-parts.tsx';
import './toast.css';

export const notices = late(() => import('./notices.tsx'));

export function Toast() {
  const { notFetched } = useWords().notices;
  const file = useFile(
    notices,
    useApp(({ notice, beat }) => notice ?? !isPrelude(beat)),
  );
  // That nothing can be fetched must be said without fetching anything.
  const failed = useApp(({ notice }) => notice?.key === 'notFetched');
  return (
    <div className="toast-place" aria-live="polite">
      {file ? <file.Notices /> : failed && <div className="toast">{notFetched}</div>}
    </div>
  );
}
