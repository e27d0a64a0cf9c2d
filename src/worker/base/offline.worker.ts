/** Service worker that caches the app for offline use. A new build activates on request, or once all tabs are closed. */
declare const self: ServiceWorkerGlobalScope;
/** Injected by the build: the page's files, a version that changes with any of them, and the workers' CSP. */
declare const PAGE_FILES: readonly string[];
declare const PAGE_VERSION: string;
declare const WORKER_POLICY: string;

/** Cache names include the scope, because one origin may host several deployments. */
const ours = `cap-local ${self.registration.scope} `;
const name = ours + PAGE_VERSION;

async function precache(): Promise<void> {
  const cache = await caches.open(name);
  // Bypass the HTTP cache, which may hold files from another build.
  await cache.addAll(PAGE_FILES.map((file) => new Request(file, { cache: 'reload' })));
}

async function deleteOldCaches(): Promise<void> {
  const names = await caches.keys();
  const older = names.filter((other) => other.startsWith(ours) && other !== name);
  // Tabs other than the one that reloads still run an older build, whose files the server may no longer have.
  const tabs = await self.clients.matchAll({ type: 'window' });
  if (tabs.length <= 1) await Promise.all(older.map((other) => caches.delete(other)));
  await self.clients.claim();
}

/** An `index.html` is cached under its folder's URL, to which many hosts redirect it. */
const folderOfIndex = (url: string): string =>
  url.replace(/[?#].*$/s, '').replace(/\/index\.html$/, '/');

async function fromCache(request: Request): Promise<Response | undefined> {
  const cache = await caches.open(name);
  const wanted = request.mode === 'navigate' ? folderOfIndex(request.url) : request;
  // Ignore Vary, or module scripts would miss the cache: they send an Origin header that responses vary by.
  const options = { ignoreVary: true, ignoreSearch: true };
  const own = await cache.match(wanted, options);
  // Assets have their hash in their name, so one from an older cache is never stale.
  return own ?? (request.url.includes('/assets/') ? caches.match(request, options) : undefined);
}

/** Adds the CSP header to a worker script. A worker gets its CSP only from this header, which few web hosts send. */
const withPolicy = ({ body }: Response): Response =>
  new Response(body, {
    headers: { 'Content-Type': 'text/javascript', 'Content-Security-Policy': WORKER_POLICY },
  });

/** Serves from the cache, falling back to the network if the entry is missing or unreadable. */
async function answer(request: Request): Promise<Response> {
  const file = await fromCache(request).catch(() => undefined);
  if (!file) return fetch(request);
  if (request.destination === 'worker') return withPolicy(file);
  // Some hosts redirect `page.html` to `page`, and a navigation rejects a response that was redirected.
  return file.redirected ? new Response(file.body, file) : file;
}

self.addEventListener('install', (event) => event.waitUntil(precache()));
self.addEventListener('activate', (event) => event.waitUntil(deleteOldCaches()));
self.addEventListener('message', (event) => {
  if (event.data === 'activate') event.waitUntil(self.skipWaiting());
});
self.addEventListener('fetch', (event) => {
  const { request } = event;
  const ownFile = request.method === 'GET' && request.url.startsWith(self.registration.scope);
  if (ownFile) event.respondWith(answer(request));
});

// Makes this file a module, so that its names are not global. The build removes this line.
// oxlint-disable-next-line unicorn/require-module-specifiers
export {};
