/**
 * Service worker: what was built is kept when the page is first seen, under one version. A newer build replaces it whole, but only
 * once all tabs are closed, since an open tab still needs its files. The names in `assets/` carry hashes, so those never go stale; the
 * rest is fetched anew when there is a network. The build fills in the files and the version, and `scripts/site.mjs` the folder.
 */
const FILES = /* files */ [];
/** On a site with several releases, the files are in the newest one's folder. */
const FOLDER = /* folder */ '';
/** Caches belong to the origin, which may have other copies of Raftide under other paths. */
const PREFIX = `raftide ${self.registration.scope} `;
const CACHE = PREFIX + /* version */ 0;
/** If the network does not answer within this time, the cached file is used. */
const NETWORK_MS = 2_000;
const ANY_VARIANT = { ignoreSearch: true, ignoreVary: true };

self.addEventListener('install', (event) => {
  event.waitUntil(
    caches.open(CACHE).then((cache) => cache.addAll(['./', ...FILES.map((name) => FOLDER + name)])),
  );
});

self.addEventListener('activate', (event) => {
  // Version 0.1.0 named its caches `raftide-…`.
  event.waitUntil(
    caches
      .keys()
      .then((names) =>
        Promise.all(
          names
            .filter((name) => (name.startsWith(PREFIX) || name.startsWith('raftide-')) && name !== CACHE)
            .map((name) => caches.delete(name)),
        ),
      )
      .then(() => self.clients.claim()),
  );
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || new URL(request.url).origin !== self.location.origin) return;
  // An older release's page is awaited however slow it is, since the newest page cannot replace it.
  if (request.mode === 'navigate' && request.url.startsWith(`${self.registration.scope}r/`)) return;
  event.respondWith(request.mode === 'navigate' ? newest(request, './') : kept(request));
});

async function newest(request, cachedAs) {
  try {
    return await fetch(request, { signal: AbortSignal.timeout(NETWORK_MS) });
  } catch {
    return (await caches.match(cachedAs, ANY_VARIANT)) ?? Response.error();
  }
}

async function kept(request) {
  const known = await caches.match(request, ANY_VARIANT);
  const isHashed = new URL(request.url).pathname.includes('/assets/');
  if (known !== undefined) return isHashed ? known : newest(request, request);
  const response = await fetch(request);
  // A first visit does not cache the built files that few people use, so they are cached on first use.
  if (response.ok && isHashed) {
    const cache = await caches.open(CACHE);
    await cache.put(request, response.clone());
  }
  return response;
}
