/** The live region for notices. It is always mounted, so that screen readers announce content added later. */
import { lazyModule } from '../../app/lazy-module.ts';
import { useApp, useMessages } from '../../kit/context.ts';
import { useLazyMapPart } from '../../map/components/lazy-parts.tsx';
import { isBeforeFirstPrompt } from '../../app/player/guided.ts';
import './toast.css';

export const notices = lazyModule(() => import('./notices.tsx'));

export function Toast() {
  const { notFetched } = useMessages().notices;
  const file = useLazyMapPart(
    notices,
    useApp((state) => state.notice ?? !isBeforeFirstPrompt(state)),
  );
  // The load-failure notice must render without lazy-loading anything.
  const failed = useApp(({ notice }) => notice?.key === 'notFetched');
  return (
    <div className="toast-place" aria-live="polite">
      {file ? <file.Notices /> : failed && <div className="toast">{notFetched}</div>}
    </div>
  );
}
