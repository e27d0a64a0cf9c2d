import type { State } from '../../app/state/state.ts';
import { useApp } from '../kit/context.ts';
import { LazyPanel } from '../kit/panel/lazy-panel.tsx';
import { panelLoader } from '../panel-host.tsx';
import { Toast } from '../toast/toast.tsx';
import { PageLoading } from './loading.tsx';

/**
 * Returns whether there is a notice to show on a full page. Notices about the run are held back
 * until the run is on screen again.
 */
const hasPageNotice = ({ notice }: State): boolean =>
  notice !== null && notice.action === undefined && notice.key !== 'restored';

export function PageHost() {
  const page = useApp((state) => state.page);
  const hasNotice = useApp(hasPageNotice);
  if (page === null) return null;
  return (
    <>
      <LazyPanel key={page} load={panelLoader(page)} />
      <PageLoading />
      {hasNotice && <Toast />}
    </>
  );
}
