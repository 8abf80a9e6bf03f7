// Once a reader has begun the start page's scene, fetches the course's program into the browser's cache, and later the lab's.
(() => {
  'use strict';

  /** Most readers continue with the course, so only one who stays this long gets the lab too. */
  const LAB_AFTER_MS = 15_000;
  const next = document.querySelector('.hook [data-onward]');
  if (!next || document.documentElement.dataset.single || parent !== window) return;

  /**
   * Unlike `<link rel="prefetch">`, these downloads end with the page, so they can't delay the page that the reader opens next.
   * @param {string} path of a page
   */
  async function prefetchPage(path) {
    const address = new URL(path, location.href).href;
    const page = new DOMParser().parseFromString(await netsplitDownloads.prefetch(address, (response) => response.text()), 'text/html');
    const files = [...page.querySelectorAll('link[rel$=preload], link[rel=netsplit-module], link[rel=stylesheet]')].map((link) => new URL(link.getAttribute('href'), address).href);
    await Promise.all(files.map((file) => netsplitDownloads.prefetch(file, (response) => response.blob())));
  }

  async function prefetch() {
    await new Promise((resolve) => ['click', 'keydown'].forEach((name) => addEventListener(name, resolve, { once: true })));
    await Promise.all([prefetchPage(next.getAttribute('href')), new Promise((resolve) => setTimeout(resolve, LAB_AFTER_MS))]);
    await prefetchPage('lab/');
  }

  // A page that needs one of these files reports the failure itself.
  prefetch().catch(() => {});
})();
