// After a reader has begun the start page's scene, fetches the programs of the next scene and of the lab while nothing else loads.
(() => {
  'use strict';

  const QUIET_MS = 15_000;
  const next = document.querySelector('.hook [data-onward]');
  const { single } = document.documentElement.dataset;
  const savesData = /** @type {{ connection?: { saveData: boolean } }} */ (navigator).connection?.saveData;
  if (!next || single || savesData || parent !== window) return;

  async function prefetch() {
    for (const address of [next.getAttribute('href'), 'lab/']) {
      const response = await fetch(address).catch(() => undefined);
      const other = new DOMParser().parseFromString((await response?.text()) ?? '', 'text/html');
      for (const needed of other.querySelectorAll('link[rel$=preload], link[rel=stylesheet]')) {
        const href = new URL(needed.getAttribute('href'), response.url).href;
        document.head.append(Object.assign(document.createElement('link'), { rel: 'prefetch', href }));
      }
    }
  }

  addEventListener('click', () => setTimeout(prefetch, QUIET_MS), { once: true });
})();
