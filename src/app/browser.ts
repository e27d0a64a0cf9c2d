import { isReload } from './routes/is-reload.ts';
import { openRunWorker } from '../worker/client/channel.ts';
import type { App } from './state/app.ts';
import { createApp } from './create-app.ts';
import { onEveryFrame, trackViewportVisibility } from './frames.ts';
import type { DownloadGates } from './gate.ts';
import { postponedChannel } from './postponed-channel.ts';
import type { AppPorts } from './ports.ts';
import { lazyModule } from './lazy-module.ts';
import { NO_STORAGE } from './persistence/saved.ts';
import type { ListableStorage } from './state/storage.ts';
import { recordHistoryNavigation } from './routes/browser-history.ts';
import { createUrlPort, syncWithBrowserHistory, cleanUpUrl } from './routes/url-sync.ts';
import { pageInQuery, playgroundInQuery } from './state/destinations.ts';

/**
 * Returns the browser's storage, or a stub that stores nothing if storage is unavailable. Merely
 * accessing the property can throw.
 */
function browserStorage(name: 'localStorage' | 'sessionStorage'): ListableStorage {
  try {
    return window[name];
  } catch {
    return NO_STORAGE;
  }
}

/**
 * Creates the app and connects it to the browser's storage, URL, history and workers. Does not
 * start the app.
 */
export function createBrowserApp(
  openingScript?: AppPorts['openingScript'],
  gates?: DownloadGates,
  onPlainAddress?: (app: App) => void,
): App {
  const motionQuery = window.matchMedia('(prefers-reduced-motion: reduce)');
  const lazyCode = lazyModule(() => import('./lazy-code.ts'));
  const unknownParameter = cleanUpUrl();
  recordHistoryNavigation();
  const { search } = window.location;
  const embedded = new URLSearchParams(search).has('embed');
  const app: App = createApp({
    openChannel: gates ? postponedChannel(openRunWorker, gates.run) : openRunWorker,
    gates,
    openingScript,
    onPlainAddress: () => onPlainAddress?.(app),
    storage: browserStorage('localStorage'),
    tabStorage: browserStorage('sessionStorage'),
    everyFrame: onEveryFrame,
    address: createUrlPort(() => app, embedded),
    reducedMotion: motionQuery.matches,
    languages: navigator.languages,
    reloaded: isReload(),
    lazyCode,
    device: navigator,
    embedded,
    panel: pageInQuery(search),
    playground: playgroundInQuery(search),
  });
  if (unknownParameter)
    app.store.setState({ notice: { key: 'address', parameters: { name: unknownParameter } } });
  if (embedded) trackViewportVisibility(app.store, document.documentElement);
  motionQuery.addEventListener('change', () => app.actions.setReducedMotion(motionQuery.matches));
  syncWithBrowserHistory(app, (then) => {
    if (lazyCode.getIfLoaded()) then();
    // Continue even if lazy loading fails. The failure is reported when the share link is opened.
    else void lazyCode.load().then(then, then);
  });
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden') app.save();
  });
  return app;
}
