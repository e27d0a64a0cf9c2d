/**
 * Delays background downloads until the screen that the URL asks for has loaded. Browsers share
 * bandwidth equally between requests, so on a slow network every preloaded byte would delay that
 * screen.
 */
import type { DownloadGates } from '../../app/gate.ts';
import type { ShellContext } from '../kit/context.ts';
import { pendingLoadCountStore } from '../kit/lazy.ts';

/**
 * How long to wait after the last chunk has arrived. A chunk needs a moment to render, and may then
 * request another chunk.
 */
const SETTLE_MS = 50;

/**
 * Opens the `gates`, which hold back background downloads, once the first screen has rendered and
 * its chunks have arrived. Call it after the app has started.
 */
export function watchFirstScreen(
  { app: { store }, screen }: Pick<ShellContext, 'app' | 'screen'>,
  gates: DownloadGates,
): void {
  let hasActed = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function check(): void {
    const { page, summary } = store.getState();
    if (page === null) gates.run.open();
    const isDrawn = page === null ? summary.traceHash !== '' : screen.getState().isPageDrawn;
    // Once the user has interacted with the page (`hasActed`), stop waiting for the first screen's
    // remaining chunks. The delayed downloads include the code that saves the user's work, which is
    // needed from then on.
    if (isDrawn && hasActed) finish();
    else if (isDrawn && pendingLoadCountStore.getState() === 0)
      timer ??= setTimeout(finish, SETTLE_MS);
    else {
      clearTimeout(timer);
      timer = undefined;
    }
  }

  function onPress(): void {
    hasActed = true;
    check();
  }

  function finish(): void {
    clearTimeout(timer);
    for (const unsubscribe of subscriptions) unsubscribe();
    for (const type of ['pointerdown', 'keydown']) removeEventListener(type, onPress, true);
    screen.setState({ isFirstScreenLoading: false });
    gates.run.open();
    gates.background.open();
  }

  screen.setState({ isFirstScreenLoading: true });
  const subscriptions = [store, screen, pendingLoadCountStore].map((source) =>
    source.subscribe(check),
  );
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, onPress, true);
  check();
}
