// Reloads a deployed page that belongs to an earlier build, whose files the host may no longer have. pack.mjs writes this script
// into each page, because a separate file could be missing too.
(() => {
  'use strict';

  const navigation = /** @type {PerformanceNavigationTiming | undefined} */ (performance.getEntriesByType('navigation')[0]);
  if (!navigation) return;

  // A reload restores the old page's scroll position, but that page may not have scrolled to the address's section yet.
  const RELOADED = 'netsplit.reloaded';
  function showSection() {
    try {
      if (!sessionStorage.getItem(RELOADED)) return;
      sessionStorage.removeItem(RELOADED);
      const section = document.getElementById(location.hash.slice(1));
      if (section) section.scrollIntoView();
    } catch {
      // Without storage, the page stays where the browser put it.
    }
  }

  // A reload has just asked the host, and reloading again could loop forever.
  if (navigation.type === 'reload') {
    // The browser restores the position just after this event.
    addEventListener('load', () => setTimeout(showSection));
    return;
  }

  function reload() {
    try {
      sessionStorage.setItem(RELOADED, 'true');
    } finally {
      location.reload();
    }
  }

  async function reloadIfOutdated() {
    try {
      const current = /data-files="(.+?)"/.exec(await (await fetch(location.href, { cache: 'no-cache' })).text());
      if (current && current[1] !== document.documentElement.dataset.files) reload();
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
