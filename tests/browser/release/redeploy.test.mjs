// A new build replaces the deployed site on a host that lets browsers keep every file for ten minutes, as GitHub Pages does.

import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { after, before, test } from 'node:test';

import { READY, deployed, pack, readPage, unpacked, useEverything } from '../support/deployed.mjs';
import { assertClean, closePage, launch, openPage, problems } from '../support/harness.mjs';
import { linkOf } from '../support/lab.mjs';
import { serve } from '../../../src/tools/site/serve.mjs';

/** @typedef {import('playwright-core').Page} Page */

const ON_THE_MAP = `
protocol = { name = "quorum" }
sites = [{ name = "Lima", latitude = -12.0, longitude = -77.0 }, { name = "Oslo", latitude = 59.9, longitude = 10.8 }]
nodes = [{ name = "n1", site = "Lima" }, { name = "n2", site = "Oslo" }, { name = "n3", site = "Oslo" }]
clients = [{ name = "c1", site = "Lima" }]
`;

const scratch = mkdtempSync(join(tmpdir(), 'netsplit-'));
const next = join(scratch, 'next');
/** @type {import('playwright-core').Browser} */
let browser;

before(async () => {
  browser = await launch();
  // The functions that the modules import get other names, so the scripts of one build can't start the modules of the other.
  const built = join(scratch, 'built');
  // Packing compresses every file, so this leaves out the pages and pictures that no test opens in the second build.
  const term = readPage('glossary/quorum/');
  const isUnused = (/** @type {string} */ path) =>
    /^(algorithms|challenges|examples|exercises|manual|teach)$|preview\.png$/.test(path) || (/^stills\/[^/]+\.svg$/.test(path) && !term.includes(path));
  cpSync(unpacked, built, { recursive: true, filter: (path) => !isUnused(path.slice(unpacked.length)) });
  for (const name of readdirSync(built).filter((name) => /^netsplit-.*\.(js|wasm)$/.test(name))) {
    const content = readFileSync(join(built, name), 'latin1');
    assert.ok(/__wbg_\w+_[\da-f]{16}\b/.test(content) || !/(\.js|_bg\.wasm)$/.test(name), `${name} no longer names those functions`);
    writeFileSync(join(built, name), content.replace(/__wbg_(?=\w+_[\da-f]{16}\b)/g, '__wbX_'), 'latin1');
  }
  pack(built, next);
});
after(async () => {
  await browser?.close();
  rmSync(scratch, { recursive: true });
});

/** @param {string} site */
const filesOf = (site) => `files/${readdirSync(join(site, 'files'))[0]}/`;

/**
 * Serves the first build, and records the paths that it is asked for. `redeploy` swaps in the second build, and keeps no old file.
 * @param {import('node:test').TestContext} t
 * @param {(path: string) => void} [onRequest]
 */
async function host(t, onRequest) {
  const folder = join(mkdtempSync(join(scratch, 'host-')), 'site');
  symlinkSync(deployed, folder);
  /** @type {string[]} */
  const asked = [];
  const prefix = '/some/where/';
  const answers = (/** @type {{ url?: string }} */ { url }) => {
    // For a page without an icon, a browser asks the domain's root.
    if (url.startsWith(prefix)) asked.push(url.slice(prefix.length));
    onRequest?.(url);
    return false;
  };
  const { url, close } = await serve(folder, { prefix, maxAge: 600, answers });
  t.after(close);
  const redeploy = () => {
    rmSync(folder);
    symlinkSync(next, folder);
  };
  return { url, asked, redeploy };
}

/** A page that is prepared shares its cache with no other test. It has no routes, because they would switch the cache off. */
const open = (/** @type {string} */ url) => openPage(browser, url, { prepare: () => {} });

/**
 * Leaves the site and comes back by a link, so that the browser takes the page from its cache.
 * @param {Page} page
 * @param {string} url
 */
async function comeBack(page, url) {
  await page.goto('about:blank');
  await page.goto(url, { waitUntil: 'commit' });
}

/**
 * @param {Page} page
 * @param {string} ready what the page shows once it works
 */
const runsNextBuild = (page, ready) => page.waitForSelector(`html[data-files$="${filesOf(next)}"] ${ready}`);

test('every file that a page loads has a content-based address, and a returning visitor gets the whole new build', async (t) => {
  const { url, asked, redeploy } = await host(t);
  const loaded = () => [...new Set(asked.splice(0))].filter((path) => !/(^|\/|\.html)$/.test(path));
  const page = await open(url);
  await useEverything(page);
  // The world map, and the pages without a program.
  await Promise.all([page.waitForResponse(/land\.svg$/), page.goto(`${url}lab/#/lab/${linkOf(ON_THE_MAP)}`)]);
  for (const name of ['teach/consensus/', 'ticket.html', 'offline.html']) await page.goto(url + name);
  assertClean(page);
  const first = loaded();
  assert.deepEqual(first.filter((path) => !path.startsWith(filesOf(deployed)) && path !== 'netsplit.webmanifest'), []);
  assert.deepEqual([...new Set(first.map(extname))].filter((kind) => !['.webmanifest', '.png', '.webp'].includes(kind)).sort(), ['.css', '.js', '.rs', '.svg', '.txt', '.wasm', '.woff2']);

  await comeBack(page, url);
  await page.waitForSelector(READY.scene);
  assert.ok(!loaded().some((path) => path.endsWith('boot.js')), 'the browser uses its cache');

  redeploy();
  assert.notEqual(filesOf(next), filesOf(deployed));
  for (const [address, ready] of [['lab/', READY.lab], ['book/1/utilisation/', READY.scene], ['', READY.scene]]) {
    await comeBack(page, url + address);
    await runsNextBuild(page, ready);
  }
  // Until they reloaded, the old pages may have asked for files that are gone.
  for (const list of Object.values(problems(page))) list.length = 0;
  // The header would otherwise lead to the places of the first visit.
  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
  await useEverything(page);
  assertClean(page);
  await closePage(page);
});

test('a cached page whose files are neither cached nor on the host starts the new build, at the same address', async (t) => {
  const { url, redeploy } = await host(t);
  const page = await open(`${url}ticket.html`);
  await page.evaluate(async () => (await fetch('lab/?embed')).text());
  redeploy();
  const address = `${url}lab/?embed#/chapter/4/leader`;
  await comeBack(page, address);
  await runsNextBuild(page, '[data-lesson="leader"]');
  assert.equal(page.url(), address);
  await closePage(page);
});

test('a cached page that reloads itself still opens at the section that its address names', async (t) => {
  const { url, redeploy } = await host(t);
  const page = await open(`${url}ticket.html`);
  await page.evaluate(async () => (await fetch('book/1/')).text());
  redeploy();
  // The old page then stays at the top, as it does if it reloads before the browser has scrolled.
  await page.addInitScript(() => {
    if (performance.getEntriesByType('navigation')[0].type === 'reload') return;
    const style = new CSSStyleSheet();
    style.replaceSync('body { display: none }');
    document.adoptedStyleSheets = [style];
  });
  await comeBack(page, `${url}book/1/#performance`);
  await runsNextBuild(page, '.sidebar [href="#performance"][aria-current]');
  await closePage(page);
});

test('a page that arrives just before the redeploy starts the new build, even if only its module is missing', async (t) => {
  for (const firstMissing of ['', 'netsplit-lab-page_bg.wasm']) {
    const site = await host(t, (path) => path.includes(filesOf(deployed) + firstMissing) && site.redeploy());
    const page = await open('about:blank');
    await comeBack(page, `${site.url}lab/`);
    await runsNextBuild(page, READY.lab);
    await closePage(page);
  }
});

test('a page that stays open during the redeploy keeps its run, asks for a reload, and works after it', async (t) => {
  const { url, redeploy } = await host(t);
  const page = await openPage(browser, `${url}lab/`, { newcomer: true, prepare: () => {} });
  const stage = await page.waitForSelector(READY.lab);
  redeploy();
  await page.click('[data-control="share"]');
  assert.match(await page.innerText('[data-tools="failed"]'), /reload/);
  assert.ok(await stage.evaluate((element) => element.isConnected));
  await page.reload();
  await page.click('[data-control="share"]');
  await runsNextBuild(page, '[data-control="link"]');
  await closePage(page);
});
