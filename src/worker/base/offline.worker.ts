/**
 * The service worker. It keeps the files that the page wishes for, and serves them. A new build takes what is unchanged
 * from the older caches, and activates on request, or once all tabs are closed.
 */
import type { OfflineFile, OfflineProgress, OfflineWish } from '../shared/offline.ts';

declare const self: ServiceWorkerGlobalScope;
/** Injected by the build: the page's files, a version that changes with any of them, its import map and the workers' CSP. */
declare const PAGE_FILES: readonly OfflineFile[];
declare const PAGE_VERSION: string;
declare const IMPORT_MAP: string;
declare const WORKER_POLICY: string;

const files = PAGE_FILES;
/** Cache names include the scope, because one origin may host several deployments. */
const ours = `cap-local ${self.registration.scope} `;
const name = ours + PAGE_VERSION;
/** The cache entry that holds the latest wish, for the next build. */
const WISH = './offline-wish';
/** More would leave a slow line no room for what the page itself asks for. */
const PARALLEL = 3;
// Ignore Vary, or module scripts would miss the cache: they send an Origin header that responses vary by.
const MATCH = { ignoreVary: true, ignoreSearch: true };

const olderCaches = async (): Promise<string[]> =>
  (await caches.keys()).filter((other) => other.startsWith(ours) && other !== name);

async function isCurrent({ digest }: OfflineFile, response: Response): Promise<boolean> {
  // Some hosts answer a request for a missing file with the front page.
  if (digest === null) return response.ok && !/html/.test(response.headers.get('Content-Type')!);
  const hash = await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer());
  const hex = [...new Uint8Array(hash)].map((byte) => byte.toString(16).padStart(2, '0'));
  return hex.join('').startsWith(digest);
}

/** A host may rewrite a page, so that its digest never fits. The app's page must still name this build's scripts. */
async function isUsable(file: OfflineFile, response: Response): Promise<boolean> {
  if (file.digest === null) return isCurrent(file, response);
  return response.ok && (file.url !== './' || (await response.clone().text()).includes(IMPORT_MAP));
}

async function obtain(file: OfflineFile): Promise<Response> {
  if (file.html) return new Response(file.html, { headers: { 'Content-Type': 'text/html' } });
  const older = await caches.match(file.url, MATCH);
  if (older && (await isCurrent(file, older))) return older;
  // The page has just fetched many of these, and the browser's cache has them.
  const known = await fetch(file.url, { cache: 'force-cache' });
  if (await isCurrent(file, known)) return known;
  const fresh = await fetch(file.url, { cache: 'reload' });
  if (await isUsable(file, fresh)) return fresh;
  throw new Error(`${file.url} is missing, or of another build`);
}

const wishIn = async (cacheName: string): Promise<OfflineWish | undefined> =>
  (await caches.match(WISH, { cacheName }))?.json();

async function save(wish: OfflineWish, report?: (progress: OfflineProgress) => void) {
  const cache = await caches.open(name);
  const isWhole = wish.isWhole || (await wishIn(name))?.isWhole === true;
  await cache.put(WISH, new Response(JSON.stringify({ ...wish, isWhole })));
  const cached = new Set((await cache.keys()).map(({ url }) => url));
  const whole = files.filter(
    ({ part, language }) =>
      part !== 'seen' && (language === null || (wish.language ?? language) === language),
  );
  const missing = new Set(whole.filter(({ url }) => !cached.has(new URL(url, location.href).href)));
  const sum = (some: Iterable<OfflineFile>) => [...some].reduce((all, one) => all + one.bytes, 0);
  const tell = (state: OfflineProgress['state']) =>
    report?.({ state, savedBytes: sum(whole) - sum(missing), wholeBytes: sum(whole) });
  const saveAll = async (wanted: (file: OfflineFile) => boolean) => {
    const queue = [...missing].filter(wanted);
    const work = async () => {
      for (let file = queue.shift(); file; file = queue.shift()) {
        await cache.put(file.url, await obtain(file));
        missing.delete(file);
        tell('saving');
      }
    };
    await Promise.all(Array.from({ length: PARALLEL }, work));
  };
  try {
    // The page comes after its scripts, so that an interrupted download never leaves a page that cannot start.
    await saveAll(({ part, url }) => part === 'playground' && url !== './');
    await saveAll(({ url }) => url === './');
    await saveAll(() => isWhole);
    tell('saved');
  } catch (error) {
    tell('failed');
    throw error;
  }
}

/** A first visit fetches nothing until the page wishes. Caches from before wishes had everything. */
async function install(): Promise<void> {
  const older = await olderCaches();
  if (older.length === 0) return;
  const wishes = await Promise.all(older.map(wishIn));
  await save(wishes.findLast(Boolean) ?? { language: null, isWhole: true });
}

/** The browser may delay the activation. With this page in its cache, the older worker serves this build meanwhile. */
async function takeOver(): Promise<void> {
  try {
    const page = await caches.match('./', { ...MATCH, cacheName: name });
    for (const older of await olderCaches())
      if (page) await (await caches.open(older)).put('./', page.clone());
  } finally {
    await self.skipWaiting();
  }
}

async function deleteOldCaches(): Promise<void> {
  // Tabs other than the one that reloads still run an older build, whose files the server may no longer have.
  const tabs = await self.clients.matchAll({ type: 'window' });
  if (tabs.length <= 1) await Promise.all((await olderCaches()).map((one) => caches.delete(one)));
  await self.clients.claim();
}

/** An `index.html` is cached under its folder's URL, to which many hosts redirect it. */
const folderOfIndex = (url: string): string =>
  url.replace(/[?#].*$/s, '').replace(/\/index\.html$/, '/');

async function fromCache(request: Request): Promise<Response | undefined> {
  const wanted = request.mode === 'navigate' ? folderOfIndex(request.url) : request;
  const own = await caches.match(wanted, { ...MATCH, cacheName: name });
  // Assets have their hash in their name, so one from an older cache is never stale.
  return own ?? (request.url.includes('/assets/') ? caches.match(request, MATCH) : undefined);
}

async function keepIfOurs(request: Request, response: Response): Promise<void> {
  const file = files.find(({ url }) => new URL(url, location.href).href === request.url);
  // The app's page is kept only after its scripts.
  if (file && file.url !== './' && (await isCurrent(file, response)))
    await (await caches.open(name)).put(file.url, response);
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
  // Some hosts redirect `page.html` to `page`, and a navigation rejects a response that was redirected.
  return file.redirected ? new Response(file.body, file) : file;
}

/** Wishes take turns, so that no file is fetched twice. */
let saving = Promise.resolve();

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(deleteOldCaches()));
self.addEventListener('message', (event) => {
  const [port] = event.ports;
  if (event.data === 'activate') event.waitUntil(takeOver());
  if (!port) return;
  const report = (progress: OfflineProgress) => port.postMessage(progress);
  saving = saving.then(() => save(event.data as OfflineWish, report)).catch(() => undefined);
  event.waitUntil(saving);
});
self.addEventListener('fetch', (event) => {
  const { request } = event;
  const ownFile = request.method === 'GET' && request.url.startsWith(self.registration.scope);
  if (ownFile) event.respondWith(answer(event));
});
