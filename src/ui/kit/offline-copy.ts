/** Asks the service worker to cache the app for offline use, and tracks its progress. */
import { createStore } from 'zustand/vanilla';
import type { Language } from '../text/load.ts';
import type { OfflineProgress, OfflineCacheRequest } from '../../worker/shared/offline.ts';
import { retryWithBackoff } from './retry.ts';

/**
 * A store with the progress of caching the app. It holds null until the service worker has replied,
 * and stays null where there is no service worker: over plain HTTP, and in the single-file build.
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
  // Also send the request to a newer service worker that is installing or waiting. That worker only
  // knows the earlier request, and it will delete this build's cache.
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
 * Asks the service worker to cache the app, and retries until that succeeds. `isWhole` asks for the
 * whole app rather than only the playground. The service worker remembers such a request, so a
 * later call on a metered connection does not undo it.
 */
export function saveForOffline(language: Language, isWhole = !isMeteredConnection()): void {
  stopTrying?.();
  stopTrying = retryWithBackoff(() => send({ language, isWhole }));
}
