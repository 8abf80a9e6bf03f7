// The service worker: it keeps one whole version of the site, and answers from that alone. pack.mjs writes it to
// service-worker.js, with a call that names the files. It never calls skipWaiting(): an open run fetches its worker and its
// sources late, and they must be of its own version.

/* exported keepSite */
/** @param {Record<string, string>} files each path with its digest, or with '' where any content will do */
function keepSite(worker, version, files) {
  const { scope } = worker.registration;
  const prefix = `netsplit ${scope} `;
  const cacheName = prefix + version;
  // Marks a saved file as compressed. Browsers ignore Content-Encoding in a service worker's responses.
  const compressed = 'netsplit-compressed';
  const paths = new Set(Object.keys(files));
  // While a copy is incomplete, there is an empty cache with its name and this ending. offline.js reads it too.
  const unfinished = ' unfinished';
  const [folder] = /files\/\w+\//.exec([...paths].join());

  async function download(path) {
    const response = await fetch(`${path}?v=${version}`, { cache: 'no-store', integrity: files[path] });
    if (!response.ok) throw new Error(`${path}: the host answered ${response.status}`);
    // Made anew: some hosts redirect lab/index.html to lab/, and browsers refuse a saved redirect as a page.
    const headers = new Headers(response.headers);
    let content = await response.blob();
    // A page has no digest, but it names the folder of its version's files.
    if (!files[path] && !(await content.text()).includes(folder)) throw new Error(`${path}: wrong version`);
    // The modules are most of the copy, and shrink to less than half.
    if (path.endsWith('.wasm') && worker.CompressionStream) {
      content = await new Response(content.stream().pipeThrough(new worker.CompressionStream('gzip'))).blob();
      headers.set(compressed, 'gzip');
    }
    return new Response(content, { headers });
  }

  /** @param {string} name of an incomplete copy */
  async function discard(name) {
    await caches.delete(name);
    await caches.delete(name + unfinished);
  }

  // Stores each file as it arrives, and skips those of an earlier attempt. The connection may fail, and
  // Firefox ends an installation after a minute.
  async function save() {
    const marker = cacheName + unfinished;
    for (const name of await caches.keys()) {
      const isAbandoned = name.startsWith(prefix) && name.endsWith(unfinished) && name !== marker;
      if (isAbandoned) await discard(name.slice(0, -unfinished.length));
    }
    if (!(await caches.has(cacheName))) await caches.open(marker);
    const cache = await caches.open(cacheName);
    const saved = new Set((await cache.keys()).map(({ url }) => url));
    const missing = [...paths].filter((path) => !saved.has(new URL(path, scope).href));
    const modules = missing.filter((path) => path.endsWith('.wasm'));
    const others = missing.filter((path) => !path.endsWith('.wasm'));
    /** @type {Error | undefined} */
    let failure;
    // The modules come one at a time. If they shared a slow connection, none might finish within that minute.
    await Promise.all([modules, ...Array(8).fill(others)].map(async (queue) => {
      try {
        while (queue.length > 0) {
          const path = queue.pop();
          await cache.put(path, await download(path));
        }
      } catch (error) {
        failure = error;
      }
    }));
    // Half a copy must not take the last of the disk.
    if (failure && failure.name === 'QuotaExceededError') await discard(cacheName);
    if (failure) throw failure;
    await caches.delete(marker);
  }

  async function takeOver() {
    // They come oldest first. A newer one belongs to a version that is on its way.
    for (const name of await caches.keys()) {
      if (name === cacheName) break;
      if (name.startsWith(prefix)) await caches.delete(name);
    }
    await worker.clients.claim();
  }

  // A copy that was removed may have been saved again since, in a newer version.
  async function answer(path, request) {
    const saved = (await caches.match(path, { cacheName })) || (await caches.match(path));
    if (!saved || !saved.headers.has(compressed)) return saved || fetch(request);
    return new Response(saved.body.pipeThrough(new worker.DecompressionStream('gzip')), { headers: saved.headers });
  }

  worker.addEventListener('install', (event) => event.waitUntil(save()));
  worker.addEventListener('activate', (event) => event.waitUntil(takeOver()));
  worker.addEventListener('fetch', (event) => {
    const { request } = event;
    if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
    const [, asked, query] = /^([^?#]*)([^#]*)/.exec(request.url.slice(scope.length));
    const path = [asked, `${asked}.html`, asked.replace(/(^|\/)$/, '$1index.html')].find((name) => paths.has(name));
    if (path) event.respondWith(answer(path, request));
    // A page's links are relative to its folder, so the address needs its slash. The browser keeps the fragment.
    else if (paths.has(`${asked}/index.html`)) event.respondWith(Response.redirect(`${scope}${asked}/${query}`));
  });
}
