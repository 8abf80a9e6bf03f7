// `make serve`: its first build, and changes that are saved while it runs. The site's files are a few words here, and building is copying.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { describeWait } from '../../../src/tools/site/first-build.mjs';
import { launch } from '../support/harness.mjs';
import { lineReader } from '../support/output.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const FILES = {
  'index.html': '<html><head><link rel="stylesheet" href="style.css"><link rel="modulepreload" href="netsplit-front.js"></head><body>first</body></html>',
  'static/the-lab.html': '<html><head><link rel="modulepreload" href="../netsplit-lab-page.js"></head><body>the lab</body></html>',
  'static/text.html': '<html><head></head><body>a chapter</body></html>',
  'static/style.css': 'body { color: rgb(1, 1, 1) }',
  'src/main.rs': '',
  // Waits while there is a file hold-TARGET, and fails if the program is wrong.
  make: `#!/bin/sh
    while [ -e "hold-$2" ]; do sleep 0.05; done
    ! grep wrong src/main.rs && mkdir -p site/lab && cp static/the-lab.html site/lab/index.html && cp static/style.css site/ || exit 1
    case $2 in
      pages|site) cp index.html static/text.html site/ && echo lessons > site/lessons.txt ;;
    esac`,
};

/**
 * Starts the server in a new checkout where nothing is built yet, and opens a browser.
 * @param {import('node:test').TestContext} t
 * @param {Record<string, string>} changes files to add or replace
 */
async function startLive(t, changes = {}, env = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-live-'));
  for (const part of ['src', 'static', 'docs/use', 'docs/reference']) mkdirSync(join(folder, part), { recursive: true });
  const write = (/** @type {string} */ name, /** @type {string} */ text) => writeFileSync(join(folder, name), text);
  for (const [name, text] of Object.entries({ ...FILES, ...changes })) write(name, text);
  chmodSync(join(folder, 'make'), 0o755);

  const live = spawn('node', [fileURLToPath(new URL('../../../src/tools/site/live.mjs', import.meta.url)), 'site', '0'], {
    cwd: folder, env: { ...process.env, ...env, MAKE: join(folder, 'make') }, stdio: ['ignore', 'pipe', 'inherit'],
  });
  t.after(() => {
    live.kill();
    rmSync(folder, { recursive: true });
  });
  const said = lineReader(live.stdout);
  const address = (await said(/served at/)).match(/http\S+/)[0];
  const browser = await launch();
  t.after(() => browser.close());
  return { address, browser, said, write, remove: (/** @type {string} */ name) => rmSync(join(folder, name)) };
}

/** @type {(page: import('playwright-core').Page, text: string) => Promise<void>} */
const shows = (page, text) => page.getByText(text).waitFor();

test('a first build serves the lab, then the text and the start page, and no later stage disturbs an open page', async (t) => {
  const holds = ['lab-page', 'pages', 'start-page', 'site'].map((stage) => [`hold-${stage}`, '']);
  const { address, browser, said, remove } = await startLive(t, Object.fromEntries(holds));
  const [start, lab] = [await browser.newPage(), await browser.newPage()];
  const [status, module, linkToLab] = ['#build-status', 'link[rel="modulepreload"]', 'a[href="/lab/"]'];
  await start.goto(address);
  await expect(start.locator(status)).toContainText(/^The site’s text is being built .* on two idle cores/);
  await expect(start.locator('#lab-status')).toContainText(/^The lab is being built/);
  assert.equal((await lab.goto(`${address}lab?embed#/lab/code`)).status(), 503);
  await expect(lab.locator(status)).toContainText(/^The lab is being built/);

  remove('hold-lab-page');
  await expect(lab.locator(module)).toHaveCount(1);
  assert.equal(lab.url(), `${address}lab/?embed#/lab/code`);
  await lab.evaluate(() => { globalThis.loadedOnce = true; });
  const lessons = fetch(`${address}lessons.txt`).then((response) => response.text());
  await expect(start.locator('#lab-status')).toContainText('ready');
  await expect(start.locator(linkToLab)).toBeVisible();
  assert.equal((await fetch(`${address}book/1/`)).status, 503);

  remove('hold-pages');
  assert.equal(await lessons, 'lessons\n', 'an early request waits for its file');
  await expect(start.locator('body')).toContainText(/^first.*The start page’s scene is being built/);
  await expect(start.locator(linkToLab)).toBeVisible();
  await expect(start.locator(module), 'a module that is not built yet is not requested').toHaveCount(0);
  assert.match(await (await fetch(`${address}text.html`)).text(), /live\.js/, 'a page without a module is ready');

  remove('hold-start-page');
  await expect(start.locator(module)).toHaveCount(1);
  await expect(start.locator('body')).toHaveText('first');
  await start.evaluate(() => { globalThis.loadedOnce = true; });
  assert.ok((await said(/scene is ready/)).includes(address));

  remove('hold-site');
  await said(/rest of the site is ready/);
  for (const page of [start, lab]) assert.equal(await page.evaluate(() => globalThis.loadedOnce), true, `${page.url()} was not reloaded`);
});

test('under WSL, only a checkout on a Windows drive gets a warning about live reload', async (t) => {
  for (const [PWD, first] of [['/mnt/c/netsplit', /Linux home folder/], ['/home/ada/netsplit', /being built/]]) {
    const { said } = await startLive(t, {}, { WSL_DISTRO_NAME: 'Debian', PWD });
    assert.match(await said(/WSL|being built/), first);
    await said(/rest of the site is ready/);
  }
});

test('a first build that fails says so, and starts again when a file is saved', async (t) => {
  const { address, browser, said, write } = await startLive(t, { 'src/main.rs': 'wrong' });
  await said(/could not be built/);
  const page = await browser.newPage();
  await page.goto(`${address}lab/`);
  await expect(page.locator('#build-status')).toContainText('The build failed');
  assert.equal((await fetch(`${address}lessons.txt`)).status, 404, 'no request waits for a failed build');
  write('src/main.rs', '');
  await expect(page.locator('body')).toHaveText('the lab');
});

test('an estimate follows the machine’s speed, and says when that is unknown or the time has run out', () => {
  assert.match(describeWait([], [100, 80], 30), /about 3 minutes on two idle cores, and longer on a slow .* run for 30 s/);
  assert.match(describeWait([{ expected: 100, took: 50 }], [80], 0), /about 40 seconds more/);
  assert.match(describeWait([{ expected: 100, took: 300 }], [80, 40], 120), /about 4 minutes more/);
  assert.match(describeWait([], [100, 80], 300), /run for 300 s, which is longer than expected, .* 4 minutes or more/);
});

test('a style is shown at once, anything else by loading the page anew, and what fails to build not at all', async (t) => {
  const { address, browser, said, write } = await startLive(t);
  await said(/rest of the site is ready/);
  const [page, lab] = [await browser.newPage(), await browser.newPage()];
  await Promise.all([page.waitForResponse(/\/live$/), page.goto(address)]);
  await Promise.all([lab.waitForResponse(`${address}live`), lab.goto(`${address}lab/`)]);
  await page.evaluate(() => { globalThis.loadedOnce = true; });

  write('static/style.css', 'body { color: rgb(2, 2, 2) }');
  await page.waitForFunction(() => getComputedStyle(document.body).color === 'rgb(2, 2, 2)');
  assert.match(await said(/style\.css/), /shown after/);
  assert.equal(await page.evaluate(() => globalThis.loadedOnce), true, 'the page was not loaded anew');

  write('src/main.rs', 'wrong');
  assert.match(await said(/main\.rs/), /not built/);
  assert.equal(await page.evaluate(() => globalThis.loadedOnce), true, 'the page stays as it was');

  write('src/main.rs', '');
  write('index.html', FILES['index.html'].replace('first', 'second'));
  await page.waitForFunction(() => document.body.textContent === 'second' && !globalThis.loadedOnce);

  write('static/the-lab.html', FILES['static/the-lab.html'].replace('the lab', 'a page in a folder'));
  await shows(lab, 'a page in a folder');
});
