import { useApp, useMessages, useScreen, useShell } from '../kit/context.ts';

function LoadingIndicator() {
  const words = useMessages();
  // The indicator normally appears after a delay. Skip the delay during the first load, when the
  // prerendered page already shows the same indicator. With the delay, the indicator would vanish
  // and then reappear.
  const isContinued = useScreen((state) => state.isFirstScreenLoading);
  return (
    <progress
      className="loading"
      data-continued={isContinued || undefined}
      aria-label={words.app.loading}
    />
  );
}

/**
 * Shows a loading indicator on the empty map while the worker downloads the simulator. Once the
 * simulation has started, the indicator gives way to the simulation's own progress bar.
 */
export function MapLoadingIndicator() {
  const { isPrerendering, isTextLoading } = useShell();
  const isAwaited = useApp(
    ({ seekStatus, simulatedUntil }) => seekStatus === 'blank' && simulatedUntil === 0,
  );
  return (isPrerendering || isTextLoading || isAwaited) && <LoadingIndicator />;
}

/**
 * Shows a loading indicator in place of a page (a main section of the app) until that page has
 * rendered its content.
 */
export function PageLoading() {
  const words = useMessages();
  if (useScreen((state) => state.isPageDrawn)) return null;
  // Wrap the indicator in an ARIA landmark. Screen readers find content by landmarks, and the
  // page's own landmark may not exist yet.
  return (
    <section className="page-loading" aria-label={words.app.loading}>
      <LoadingIndicator />
    </section>
  );
}
