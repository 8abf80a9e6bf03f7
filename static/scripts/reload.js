// Reloads a deployed page that belongs to an earlier build, whose files the host may no longer have. pack.mjs writes this script
// into each page, because a separate file could be missing too.
(() => {
  'use strict';

  const navigation = /** @type {PerformanceNavigationTiming | undefined} */ (performance.getEntriesByType('navigation')[0]);
  // A reload has just asked the host, and reloading again could loop forever.
  if (!navigation || navigation.type === 'reload') return;

  async function reloadIfOutdated() {
    try {
      const current = /data-files="(.+?)"/.exec(await (await fetch(location.href, { cache: 'no-cache' })).text());
      if (current && current[1] !== document.documentElement.dataset.files) location.reload();
    } catch {
      // Without a network, the cached page is the best there is.
    }
  }

  if (!navigation.transferSize) {
    // The page came from the browser's cache. Checking now means that no work is lost.
    reloadIfOutdated();
  } else {
    // The site may be replaced between the page and its files. Errors of elements don't bubble, so this captures them.
    document.head.addEventListener('error', reloadIfOutdated, { capture: true, once: true });
  }
})();
