// What every browser test needs: the built site on a free port, a browser, pages that keep a record
// of what went wrong in them, and screenshots.

import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { after, before } from 'node:test';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import { serve } from '../../../src/tools/site/serve.mjs';
import { RENDER_PAUSES, preloadTools, toolsLoaded } from './timing.mjs';

const checkout = new URL('../../../', import.meta.url);
const screenshots = fileURLToPath(new URL('../out/', import.meta.url));

/** The built site's folder; NETSPLIT_SITE names another. */
export const dist = process.env.NETSPLIT_SITE ?? fileURLToPath(new URL('target/site/', checkout));

/** Serves the built site; `prefix` puts it under a path, as some static hosts do. */
export function startServer(options) {
  return serve(dist, options);
}

/** The browsers in which the lab loads its tools as it starts. The release tests start their own, and wait for the tools as a visitor does. */
const preloading = new WeakSet();

/**
 * A test's page lasts seconds, so it isn't worth optimising much of its WebAssembly, or validating the functions that it never calls.
 * Frames are also cheaper without a process for the GPU. Benchmarks keep the defaults, which visitors have.
 */
const FOR_SHORT_VISITS = ['--js-flags=--wasm-tiering-budget=200000000 --wasm-lazy-validation', '--in-process-gpu'];

/** The site and a browser for all tests of a file; both are there once its first test runs. `url` is the lab's page, or another. */
export function useSite({ page = 'lab/' } = {}) {
  const site = { url: '', server: null, browser: null };
  before(async () => {
    // With a cache, as on a real host, the browser reuses the scripts and style sheets that it has parsed.
    site.server = await startServer({ maxAge: 600 });
    site.url = site.server.url + page;
    site.browser = await launch(FOR_SHORT_VISITS);
    preloading.add(site.browser);
  });
  after(async () => {
    await site.browser?.close();
    await site.server?.close();
  });
  return site;
}

/** Starts a browser with a fresh profile. */
export function launch(moreArgs = []) {
  return chromium.launch({
    executablePath: browserPath(),
    // Whatever the browser keeps beside its profile stays in the checkout.
    env: { ...process.env, XDG_CONFIG_HOME: `${screenshots}config`, XDG_CACHE_HOME: `${screenshots}cache` },
    args: [
      '--no-sandbox', // needed as root, as CI often is; the only page opened is ours
      '--disable-gpu',
      '--font-render-hinting=none', // the headless shell would draw letters unlike a whole browser
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--disable-dev-shm-usage', // containers have a small /dev/shm
      ...moreArgs,
    ],
  });
}

function browserPath() {
  if (process.env.NETSPLIT_CHROMIUM) return process.env.NETSPLIT_CHROMIUM;
  return readFileSync(new URL('.tools/chromium', checkout), 'utf8').trim(); // written by `make setup`
}

const records = new WeakMap();

// Pages that tests are done with. The browser still knows the compiled program there, so the next test's page is there in a
// third of the time.
const idle = {};

/**
 * Opens `url` in a page without any storage; close it with `closePage`.
 * `prepare(page)` runs before the page is loaded: routes, init scripts. The lab shows all its playback controls, unless
 * `newcomer` asks for what a first visitor meets. `pauses` says when Yew pauses a render: see timing.mjs.
 */
export async function openPage(browser, url, options = {}) {
  const { viewport = { width: 1280, height: 800 }, colorScheme = 'light', reducedMotion = 'reduce' } = options;
  const { touch = false, javaScript = true, newcomer = false, pauses = 'never', prepare } = options;
  const again = prepare || !javaScript ? null : (idle[[touch, newcomer, pauses].join()] ??= []);
  const page = again?.pop() ?? (await newPage(browser, { hasTouch: touch, isMobile: touch, javaScriptEnabled: javaScript }, newcomer, pauses));
  Object.assign(records.get(page), { url, again, consoleErrors: [], consoleWarnings: [], pageErrors: [], foreignRequests: [] });
  await page.setViewportSize(viewport);
  await page.emulateMedia({ colorScheme, reducedMotion });
  await prepare?.(page);
  await page.goto(url, { waitUntil: 'load' });
  // A page that was prepared may be meant not to start.
  if (again && preloading.has(browser) && /\/lab\/(\?|#|$)/.test(url)) await waitForApp(page);
  return page;
}

function showAllControls() {
  try {
    localStorage['netsplit.tools'] ??= 'all';
  } catch {
    // A blank page keeps nothing.
  }
}

async function newPage(browser, options, newcomer, pauses) {
  // A full Chromium lets pages write to the clipboard, and the headless shell doesn't, unless they are told.
  const context = await browser.newContext({ ...options, permissions: ['clipboard-read', 'clipboard-write'] });
  await context.addInitScript(RENDER_PAUSES[pauses]);
  if (preloading.has(browser)) await context.addInitScript(preloadTools);
  const page = await context.newPage();
  page.setDefaultTimeout(30_000);
  if (!newcomer) await page.addInitScript(showAllControls);
  const seen = {};
  records.set(page, seen);
  page.on('console', (message) => {
    const text = `${message.text()} (${message.location().url})`;
    if (message.type() === 'error') seen.consoleErrors.push(text);
    if (message.type() === 'warning') seen.consoleWarnings.push(text);
  });
  page.on('pageerror', (error) => seen.pageErrors.push(String(error.stack ?? error)));
  // On the context: it also sees what workers ask for.
  context.on('request', (request) => {
    const url = new URL(request.url());
    const local = url.protocol === 'data:' || url.protocol === 'blob:';
    if (!local && url.origin !== new URL(seen.url).origin) seen.foreignRequests.push(request.url());
  });
  return page;
}

/** Ends a test's use of a page: nothing of it is left for the next one. */
export async function closePage(page) {
  const { again } = records.get(page);
  if (!again) return page.context().close();
  await page.mouse.move(0, 0);
  await page.evaluate(() => {
    const clear = () => [localStorage, sessionStorage].forEach((storage) => storage.clear());
    clear();
    // A page stores the reader's place when it is left.
    addEventListener('pagehide', clear);
  });
  await page.goto('about:blank');
  again.push(page);
}

/** What has gone wrong in the page so far: lists of texts. */
export function problems(page) {
  const { consoleErrors, consoleWarnings, pageErrors, foreignRequests } = records.get(page);
  return { consoleErrors, consoleWarnings, pageErrors, foreignRequests };
}

/** Fails if anything was reported in the console as an error or a warning, thrown, or asked for elsewhere. */
export function assertClean(page) {
  assert.deepEqual(problems(page), {
    consoleErrors: [],
    consoleWarnings: [],
    pageErrors: [],
    foreignRequests: [],
  });
}

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** What axe finds wrong with the page's accessibility, or with that of a part of it: one text per broken rule. */
export async function accessibilityProblems(page, within, options = {}) {
  // Evaluated, not added as a script, which the page's policy forbids.
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe);
  return page.evaluate(async ([within, options]) => {
    const { violations } = await globalThis.axe.run(within ?? document, { resultTypes: ['violations'], preload: false, ...options });
    return violations.map(({ id, help, nodes }) => `${id}: ${help}: ${nodes.map((node) => node.target).join(', ')}`);
  }, [within, options]);
}

/**
 * Texts of the page that are drawn over each other: one text per pair. What is cut off by a box that scrolls, or hidden,
 * does not count, nor does what lies under a bar that stays in view or a notice, nor the air above and below letters.
 */
export function overlappingTexts(page, within = 'body') {
  return page.evaluate((within) => {
    const AIR = 0.25; // of a line's height, above and below
    const LEAST = 1.5; // pixels: letters may touch
    const texts = [];
    const clip = (rect, element) => {
      const box = { left: rect.left, right: rect.right, top: rect.top, bottom: rect.bottom };
      for (let parent = element; parent && parent !== document.documentElement; parent = parent.parentElement) {
        if (getComputedStyle(parent).overflow === 'visible' || parent instanceof SVGElement) continue;
        const frame = parent.getBoundingClientRect();
        box.left = Math.max(box.left, frame.left);
        box.right = Math.min(box.right, frame.right);
        box.top = Math.max(box.top, frame.top);
        box.bottom = Math.min(box.bottom, frame.bottom);
      }
      return box;
    };
    for (const root of document.querySelectorAll(within)) {
      const walk = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
      for (let node = walk.nextNode(); node; node = walk.nextNode()) {
        const words = node.textContent.trim();
        const parent = node.parentElement;
        // A text inside an SVG group that is not displayed has no boxes, whatever checkVisibility says of it.
        const boxes = parent.getClientRects().length > 0 || getComputedStyle(parent).display === 'contents';
        const drawn = boxes && parent.checkVisibility({ opacityProperty: true, visibilityProperty: true });
        if (!words || !drawn || parent.closest('option, title, script, style')) continue;
        const range = document.createRange();
        range.selectNodeContents(node);
        for (const line of range.getClientRects()) {
          const air = line.height * AIR;
          const box = clip({ left: line.left, right: line.right, top: line.top + air, bottom: line.bottom - air }, parent);
          if (box.right - box.left > LEAST && box.bottom - box.top > LEAST) texts.push({ node, words, ...box });
        }
      }
    }
    const bar = (element) => {
      if (!element || element === document.documentElement) return null;
      const covers = element.matches('[data-notice]') || /sticky|fixed/.test(getComputedStyle(element).position);
      return covers ? element : bar(element.parentElement);
    };
    const pairs = new Set();
    texts.forEach((a, place) => {
      for (const b of texts.slice(place + 1)) {
        const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
        const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
        const touch = a.node !== b.node && width > LEAST && height > LEAST;
        if (touch && bar(a.node.parentElement) === bar(b.node.parentElement)) pairs.add(`“${a.words}” and “${b.words}”`);
      }
    });
    return [...pairs];
  }, within);
}

/**
 * Fails unless everybody can use the page or a part of it: axe finds nothing, no text covers another, and nothing scrolls
 * sideways. That all colours can be told apart in both themes is tested natively (src/lab/shell/tests/).
 */
export async function assertGood(page, within = 'body') {
  assert.deepEqual(await accessibilityProblems(page, within), []);
  assert.deepEqual(await overlappingTexts(page, within), []);
  const sideways = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(sideways <= 0, `the page scrolls sideways by ${sideways} pixels`);
}

/** Waits until the app has replaced the words that the page shows while it loads. */
export async function waitForApp(page) {
  await page.waitForSelector('#boot-status', { state: 'detached' });
  await toolsLoaded(page);
}

/** Writes a picture of a page or of a locator to tests/browser/out/NAME.png, and resolves to its path. */
export async function screenshot(page, name, options = {}) {
  mkdirSync(screenshots, { recursive: true });
  const path = `${screenshots}${name}.png`;
  await page.screenshot({ path, ...options });
  return path;
}

/** Sets how many times as fast a scene's frames and pauses pass. */
export const hurry = (page, times) =>
  page.evaluate((times) => {
    const isSetUp = 'hurried' in globalThis;
    globalThis.hurried = times;
    if (isSetUp) return;
    const { requestAnimationFrame: frame, setTimeout: later } = globalThis;
    let ahead = 0;
    Object.assign(globalThis, {
      requestAnimationFrame: (draw) => frame((now) => draw(now + (ahead += 17 * (globalThis.hurried - 1)))),
      // Longer waits are not the scene's: the lab is fetched after one.
      setTimeout: (then, ms = 0) => later(then, ms < 10_000 ? ms / globalThis.hurried : ms),
    });
  }, times);
