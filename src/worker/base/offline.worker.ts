/**
 * The service worker, which caches the app's files and serves them offline.
 *
 * Nothing is downloaded in advance until the page sends an `OfflineCacheRequest`. That request
 * names a language, and says whether to cache the whole app or only the playground.
 *
 * Each build has its own cache. Files are checked against the digests that the build injects, so
 * that a cache does not mix two builds. The app's HTML page is cached only after its scripts, so
 * that a cached page can always start.
 *
 * The service worker of a new build repeats the latest request, and copies unchanged files from the
 * older caches. It activates when the page asks it to, or once all tabs are closed.
 */
import type { OfflineFile, OfflineProgress, OfflineCacheRequest } from '../shared/offline.ts';

declare const self: ServiceWorkerGlobalScope;
/**
 * The build injects these four constants: the app's files, a version that changes whenever any file
 * changes, the page's import map, and the workers' Content Security Policy.
 */
declare const PAGE_FILES: readonly OfflineFile[];
declare const PAGE_VERSION: string;
declare const IMPORT_MAP: string;
declare const WORKER_POLICY: string;

const files = PAGE_FILES;
/**
 * The prefix of this app's cache names. It includes the scope, because one origin may host several
 * deployments.
 */
const cachePrefix = `cap-local ${self.registration.scope} `;
const currentCache = cachePrefix + PAGE_VERSION;
/**
 * The cache key of the page's latest `OfflineCacheRequest` (its "wish"), which the next build
 * repeats.
 */
const WISH_URL = './offline-wish';
/**
 * The number of files to download at once. More downloads would use up a slow connection, and delay
 * the page's own requests.
 */
const PARALLEL_DOWNLOADS = 3;
// Ignore the Vary header when matching. Responses may vary by Origin, and requests for module
// scripts send that header, so they would otherwise miss the cache.
const MATCH = { ignoreVary: true, ignoreSearch: true };

const olderCaches = async (): Promise<string[]> =>
  (await caches.keys()).filter((other) => other.startsWith(cachePrefix) && other !== currentCache);

/** Returns true if `response` holds this build's version of the file. */
async function isCurrent({ digest }: OfflineFile, response: Response): Promise<boolean> {
  // A file without a digest cannot be verified, so accept any successful response that is not HTML.
  // HTML is rejected because some web hosts answer a request for a missing file with the front
  // page.
  if (digest === null) return response.ok && !/html/.test(response.headers.get('Content-Type')!);
  const hash = await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer());
  const hex = [...new Uint8Array(hash)].map((byte) => byte.toString(16).padStart(2, '0'));
  return hex.join('').startsWith(digest);
}

/**
 * Returns true if a fresh download can be cached. Unlike `isCurrent`, this does not compare
 * digests, because a web host may rewrite HTML so that its digest never matches. Instead, the app's
 * HTML page must contain this build's import map.
 */
async function isUsable(file: OfflineFile, response: Response): Promise<boolean> {
  if (file.digest === null) return isCurrent(file, response);
  return response.ok && (file.url !== './' || (await response.clone().text()).includes(IMPORT_MAP));
}

async function obtain(file: OfflineFile): Promise<Response> {
  if (file.html) return new Response(file.html, { headers: { 'Content-Type': 'text/html' } });
  const older = await caches.match(file.url, MATCH);
  if (older && (await isCurrent(file, older))) return older;
  // Try the browser's HTTP cache next, since the page has just fetched many of these files.
  const httpCached = await fetch(file.url, { cache: 'force-cache' });
  if (await isCurrent(file, httpCached)) return httpCached;
  const fresh = await fetch(file.url, { cache: 'reload' });
  if (await isUsable(file, fresh)) return fresh;
  throw new Error(`${file.url} is missing, or of another build`);
}

const wishIn = async (cacheName: string): Promise<OfflineCacheRequest | undefined> =>
  (await caches.match(WISH_URL, { cacheName }))?.json();

async function save(wish: OfflineCacheRequest, report?: (progress: OfflineProgress) => void) {
  const cache = await caches.open(currentCache);
  const isWhole = wish.isWhole || (await wishIn(currentCache))?.isWhole === true;
  await cache.put(WISH_URL, new Response(JSON.stringify({ ...wish, isWhole })));
  const cached = new Set((await cache.keys()).map(({ url }) => url));
  const whole = files.filter(
    ({ part, language }) =>
      part !== 'seen' && (language === null || (wish.language ?? language) === language),
  );
  const missing = new Set(whole.filter(({ url }) => !cached.has(new URL(url, location.href).href)));
  const sum = (subset: Iterable<OfflineFile>) =>
    [...subset].reduce((total, file) => total + file.bytes, 0);
  const reportState = (state: OfflineProgress['state']) =>
    report?.({ state, savedBytes: sum(whole) - sum(missing), wholeBytes: sum(whole) });
  const saveAll = async (wanted: (file: OfflineFile) => boolean) => {
    const queue = [...missing].filter(wanted);
    const work = async () => {
      for (let file = queue.shift(); file; file = queue.shift()) {
        await cache.put(file.url, await obtain(file));
        missing.delete(file);
        reportState('saving');
      }
    };
    await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, work));
  };
  try {
    // Cache the page after its scripts, so that an interrupted download never leaves a page that
    // cannot start.
    await saveAll(({ part, url }) => part === 'playground' && url !== './');
    await saveAll(({ url }) => url === './');
    await saveAll(() => isWhole);
    reportState('saved');
  } catch (error) {
    reportState('failed');
    throw error;
  }
}

/**
 * Fills this build's cache, depending on the older caches:
 * - If there are none, this is a first visit. Nothing is downloaded until the page asks.
 * - If they hold a stored `OfflineCacheRequest` (a wish), the latest one is repeated.
 * - Otherwise they come from an old release that always cached everything, so this build does too.
 */
async function install(): Promise<void> {
  const older = await olderCaches();
  if (older.length === 0) return;
  const wishes = await Promise.all(older.map(wishIn));
  await save(wishes.findLast(Boolean) ?? { language: null, isWhole: true });
}

/**
 * Activates this build. The browser may delay the activation, and until then the old service worker
 * keeps serving from its own cache. This function therefore first copies the new HTML page into the
 * older caches. A reload then gets the new build even from the old worker.
 */
async function takeOver(): Promise<void> {
  try {
    const page = await caches.match('./', { ...MATCH, cacheName: currentCache });
    for (const older of await olderCaches())
      if (page) await (await caches.open(older)).put('./', page.clone());
  } finally {
    await self.skipWaiting();
  }
}

async function deleteOldCaches(): Promise<void> {
  // Keep the older caches while other tabs are open. Those tabs still run an older build, whose
  // files the server may no longer have.
  const tabs = await self.clients.matchAll({ type: 'window' });
  if (tabs.length <= 1)
    await Promise.all((await olderCaches()).map((older) => caches.delete(older)));
  await self.clients.claim();
}

/**
 * Returns the URL to cache a file under. For `index.html` this is its folder's URL, to which many
 * web hosts redirect.
 */
const folderOfIndex = (url: string): string =>
  url.replace(/[?#].*$/s, '').replace(/\/index\.html$/, '/');

async function fromCache(request: Request): Promise<Response | undefined> {
  const wanted = request.mode === 'navigate' ? folderOfIndex(request.url) : request;
  const own = await caches.match(wanted, { ...MATCH, cacheName: currentCache });
  // Look for an asset in the older caches too. An asset's name contains its hash, so an older copy
  // is never stale.
  return own ?? (request.url.includes('/assets/') ? caches.match(request, MATCH) : undefined);
}

async function keepIfOurs(request: Request, response: Response): Promise<void> {
  const file = files.find(({ url }) => new URL(url, location.href).href === request.url);
  // Do not cache the app's page here, because it must be cached only after its scripts.
  if (file && file.url !== './' && (await isCurrent(file, response)))
    await (await caches.open(currentCache)).put(file.url, response);
}

/** Adds the CSP header to a worker script. A worker gets its CSP only from this header, which few web hosts send. */
const withPolicy = ({ body }: Response): Response =>
  new Response(body, {
    headers: { 'Content-Type': 'text/javascript', 'Content-Security-Policy': WORKER_POLICY },
  });

/** Serves from the cache, falling back to the network if the entry is missing or unreadable. */
async function answer(event: FetchEvent): Promise<Response> {
  const { request } = event;
  const file = await fromCache(request).catch(() => undefined);
  if (!file) {
    const response = await fetch(request);
    event.waitUntil(keepIfOurs(request, response.clone()).catch(() => undefined));
    return request.destination === 'worker' && response.ok ? withPolicy(response) : response;
  }
  if (request.destination === 'worker') return withPolicy(file);
  // Browsers refuse to navigate to a response that is marked as redirected, so return an unmarked
  // copy. Such responses get cached because some web hosts redirect `page.html` to `page`.
  return file.redirected ? new Response(file.body, file) : file;
}

/**
 * The promise of the latest caching request. Requests run one after another, so that no file is
 * fetched twice.
 */
let saving = Promise.resolve();

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(deleteOldCaches()));
self.addEventListener('message', (event) => {
  const [port] = event.ports;
  if (event.data === 'activate') event.waitUntil(takeOver());
  if (!port) return;
  const report = (progress: OfflineProgress) => port.postMessage(progress);
  saving = saving
    .then(() => save(event.data as OfflineCacheRequest, report))
    .catch(() => undefined);
  event.waitUntil(saving);
});
self.addEventListener('fetch', (event) => {
  const { request } = event;
  const ownFile = request.method === 'GET' && request.url.startsWith(self.registration.scope);
  if (ownFile) event.respondWith(answer(event));
});
