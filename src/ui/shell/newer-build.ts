/** Detects that a newer build of the app has been deployed, and offers the user a reload. */

import { createStore } from 'zustand/vanilla';
import type { App } from '../../app/state/app.ts';

/** A store whose `reload` function is set while a newer build is ready. */
export const newerBuildStore = createStore<{ readonly reload: (() => void) | null }>(() => ({
  reload: null,
}));

/**
 * The storage key of a per-tab flag that says that the user has just accepted an update. The page
 * may have to reload before the new service worker has activated. Without the flag, the reloaded
 * page would see that worker still waiting, and offer the same update again.
 */
const ACCEPTED = 'cap-local-update';
/**
 * How long to wait for the new service worker to activate before reloading anyway. Chromium delays
 * the activation by 30 s if a request wakes the old worker just as it is stopping.
 */
const ACTIVATION_TIMEOUT_MS = 1500;

export async function watchForNewerBuild({ tabStorage }: App): Promise<void> {
  const workers = navigator.serviceWorker;
  let { controller } = workers;
  const registration = await workers.ready;
  // `accepted` is the waiting service worker, if the user accepted its update just before this page
  // loaded. The page then already runs the new build, so that update must not be offered again.
  const accepted = tabStorage.getItem(ACCEPTED) && registration.waiting;
  tabStorage.removeItem(ACCEPTED);
  const reload = (): void => {
    const { waiting } = registration;
    if (!waiting) return location.reload();
    waiting.addEventListener(
      'statechange',
      () => waiting.state === 'activated' && location.reload(),
    );
    waiting.postMessage('activate', []);
    setTimeout(() => {
      if (waiting.state !== 'installed') return;
      tabStorage.setItem(ACCEPTED, '1');
      location.reload();
    }, ACTIVATION_TIMEOUT_MS);
  };
  const check = (): void => {
    if (registration.waiting && registration.waiting !== accepted)
      newerBuildStore.setState({ reload });
    registration.installing?.addEventListener('statechange', check);
  };
  check();
  registration.addEventListener('updatefound', check);
  workers.addEventListener('controllerchange', () => {
    // When another tab accepts the update, this tab's controller (its active service worker)
    // changes, so offer a reload here too. The event also fires when the page gets its first
    // controller. Ignore that case, because that worker belongs to the page's own build.
    if (controller && workers.controller !== accepted) newerBuildStore.setState({ reload });
    ({ controller } = workers);
  });
  // Check for a new build whenever the tab becomes visible. The browser checks only on navigation,
  // and a tab may stay open for weeks.
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) registration.update().catch(() => undefined);
  });
}

/** Returns whether the deployed site has different scripts from those of this page. */
async function isReplaced(): Promise<boolean> {
  const own = document.querySelector('script[type="importmap"]')?.textContent;
  if (!own) return false;
  const deployed: unknown = await (await fetch('./importmap.json', { cache: 'no-store' })).json();
  return JSON.stringify(deployed) !== JSON.stringify(JSON.parse(own));
}

/**
 * Offers a reload if a script fails to load because a new build was deployed. A deploy removes the
 * old scripts, including those that an open page has not loaded yet.
 */
export function watchForDeploy({ store }: App): void {
  async function check(): Promise<void> {
    if (!(await isReplaced())) return;
    const registration = await navigator.serviceWorker?.getRegistration();
    await registration?.update();
    // Offer the reload now only if no new service worker is installing or waiting. Otherwise a
    // reload would not help, because the old worker would serve the old page again.
    // `watchForNewerBuild` then offers the reload once the new worker is installed.
    if (!registration?.installing && !registration?.waiting)
      newerBuildStore.setState({ reload: () => location.reload() });
    if (store.getState().notice?.key === 'notFetched') store.setState({ notice: null });
  }
  let checking: Promise<void> | null = null;
  const onFailure = (): void => {
    checking ??= check()
      .catch(() => undefined)
      .finally(() => (checking = null));
  };
  addEventListener('vite:preloadError', onFailure);
  // Also watch the store for errors, to detect a Web Worker script that failed to load. Such a
  // script does not go through the page's loader, so its failure fires no `vite:preloadError`.
  store.subscribe(({ notice, fatalError }, before) => {
    const isNew = notice !== before.notice || fatalError !== before.fatalError;
    if (isNew && (fatalError || notice?.key === 'notFetched')) onFailure();
  });
}
