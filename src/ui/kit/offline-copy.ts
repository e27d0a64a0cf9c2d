/** Asks the service worker to cache the app for offline use, and tracks its progress. */
import { createStore } from 'zustand/vanilla';
import type { Language } from '../text/load.ts';
import type { OfflineProgress, OfflineCacheRequest } from '../../worker/shared/offline.ts';
import { retryWithBackoff } from './retry.ts';

/**
 * A store with the progress of caching the app. It holds null until the service worker has replied.
 * It stays null if there is no service worker, as over plain HTTP or in the single-file build.
 */
export const offlineProgressStore = createStore<OfflineProgress | null>(() => null);

/**
 * Returns whether the connection is slow or in data-saver mode. Only Chromium reports this, so
 * other browsers return false.
 */
export function isMeteredConnection(): boolean {
  const { connection } = navigator as {
    readonly connection?: { readonly saveData?: boolean; readonly effectiveType?: string };
  };
  return connection?.saveData === true || /[23]g$/.test(connection?.effectiveType ?? '');
}

async function send(wish: OfflineCacheRequest): Promise<void> {
  const { active, installing, waiting } = await navigator.serviceWorker.ready;
  // A newer service worker may be installing or waiting. When it takes over, it deletes the active
  // worker's cache. Send it the request too, so that its own cache will hold the same content.
  (installing ?? waiting)?.postMessage(wish, [new MessageChannel().port2]);
  const { port1, port2 } = new MessageChannel();
  active?.postMessage(wish, [port2]);
  await new Promise<void>((resolve, reject) => {
    port1.addEventListener('message', ({ data }: MessageEvent<OfflineProgress>) => {
      offlineProgressStore.setState(data, true);
      if (data.state === 'saved') resolve();
      if (data.state === 'failed') reject(new Error('the offline copy is incomplete'));
    });
    port1.start();
  });
}

let stopTrying: (() => void) | undefined;

/**
 * Asks the service worker to cache the app, and retries until that succeeds.
 *
 * If `isWhole` is true, the whole app is cached, and otherwise only the playground. The service
 * worker remembers a request for the whole app. A later call with `isWhole` false, as on a metered
 * connection, does not undo that request.
 */
export function saveForOffline(language: Language, isWhole = !isMeteredConnection()): void {
  stopTrying?.();
  stopTrying = retryWithBackoff(() => send({ language, isWhole }));
}
