// Removes two causes of tests that depend on the machine's speed: Yew's pauses, and the lab's second module.

import { expect as playwrightExpect } from '@playwright/test';

/** Playwright's retrying assertions. They wait as long as its actions do. */
export const expect = playwrightExpect.configure({ timeout: 30_000 });

/**
 * Init scripts, by the `pauses` option of `openPage`. Yew pauses a render after 16 ms, which it measures with `Date.now`.
 * An exercise's page also limits its replays by that clock, so with `never` it draws every run in full.
 */
export const RENDER_PAUSES = {
  never: () => {
    const now = Date.now();
    Date.now = () => now;
  },
  always: () => {
    const { now } = Date;
    let ahead = 0;
    Date.now = () => now() + (ahead += 16);
  },
  /** As for a visitor, which is what benchmarks need. */
  natural: () => {},
};

/** An init script. The deployed lab fetches its tools at the first click, so this clicks on nothing once the lab has started. */
export function preloadTools() {
  if (window !== top) return;
  globalThis.preloadsTools = true;
  new MutationObserver((_, observer) => {
    if (!document.querySelector('[data-run-hash]')) return;
    observer.disconnect();
    dispatchEvent(new Event('click'));
  }).observe(document, { childList: true, subtree: true });
}

/** Waits for the tools that `preloadTools` has requested. The help dialog is one of them, and is rendered even while it is closed. */
export const toolsLoaded = (page) =>
  page.waitForFunction(() => !globalThis.preloadsTools || !document.querySelector('[data-run-hash]') || document.querySelector('.help-dialog'));
