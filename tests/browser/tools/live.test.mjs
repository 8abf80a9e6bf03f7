// `make serve`: its first build, and changes that are saved while it runs. The site's files are a few words here, and building is copying.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { describeWait } from '../../../src/tools/site/first-build.mjs';
import { launch } from '../support/harness.mjs';
import { lineReader } from '../support/output.mjs';

const FILES = {
  'index.html': '<html><head><link rel="stylesheet" href="style.css"></head><body>first</body></html>',
  'static/the-lab.html': '<html><head></head><body>the lab</body></html>',
  'static/style.css': 'body { color: rgb(1, 1, 1) }',
  'src/main.rs': '',
  // Waits while there is a file hold-TARGET, and fails if the program is wrong.
  make: `#!/bin/sh
    while [ -e "hold-$2" ]; do sleep 0.05; done
    ! grep wrong src/main.rs && mkdir -p site && cp index.html static/style.css site/ && { [ "$2" = start-page ] || { mkdir -p site/lab && cp static/the-lab.html site/lab/index.html; }; }`,
};

/**
 * Starts the server in a new checkout where nothing is built yet, and opens a browser.
 * @param {import('node:test').TestContext} t
 * @param {Record<string, string>} changes files to add or replace
 */
async function startLive(t, changes = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-live-'));
  for (const part of ['src', 'static']) mkdirSync(join(folder, part));
  const write = (/** @type {string} */ name, /** @type {string} */ text) => writeFileSync(join(folder, name), text);
  for (const [name, text] of Object.entries({ ...FILES, ...changes })) write(name, text);
  chmodSync(join(folder, 'make'), 0o755);

  const live = spawn('node', [fileURLToPath(new URL('../../../src/tools/site/live.mjs', import.meta.url)), 'site', '0'], {
    cwd: folder, env: { ...process.env, MAKE: join(folder, 'make') }, stdio: ['ignore', 'pipe', 'inherit'],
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

test('a first build serves the start page before the lab, and pages that were opened early continue by themselves', async (t) => {
  const { address, browser, said, remove } = await startLive(t, { 'hold-start-page': '', 'hold-site': '' });
  const [start, lab] = [await browser.newPage(), await browser.newPage()];
  await start.goto(address);
  await shows(start, 'The start page is being built for the first time');
  assert.equal((await lab.goto(`${address}lab/?embed#/lab/code`)).status(), 503);
  assert.match(await lab.textContent('#build-status'), /^The lab is being built .* about \d+ minutes/);
  assert.equal(await lab.isVisible('#meanwhile'), false);

  const listens = start.waitForResponse(/\/live$/);
  remove('hold-start-page');
  await listens;
  assert.equal(await start.textContent('body'), 'first');
  await start.evaluate(() => { globalThis.loadedOnce = true; });
  assert.ok((await said(/start page is ready/)).includes(address));
  assert.match(await said(/The lab/), /about \d+ seconds/);
  await shows(lab, 'you can use the start page');

  remove('hold-site');
  await lab.waitForFunction(() => document.body?.textContent === 'the lab');
  assert.equal(lab.url(), `${address}lab/?embed#/lab/code`);
  assert.equal(await start.evaluate(() => globalThis.loadedOnce), true, 'the start page was not reloaded');
});

test('a first build that fails says so, and starts again when a file is saved', async (t) => {
  const { address, browser, said, write } = await startLive(t, { 'src/main.rs': 'wrong' });
  await said(/could not be built/);
  const page = await browser.newPage();
  await page.goto(`${address}lab/`);
  await shows(page, 'The build failed');
  write('src/main.rs', '');
  await page.waitForFunction(() => document.body?.textContent === 'the lab');
});

test('an estimate is rounded, and is given up once it has run out', () => {
  assert.match(describeWait(41), /about 50 seconds/);
  assert.match(describeWait(170), /about 3 minutes/);
  assert.match(describeWait(-1), /longer than expected/);
});

test('a style is shown at once, anything else by loading the page anew, and what fails to build not at all', async (t) => {
  const { address, browser, said, write } = await startLive(t);
  await said(/lab is ready/);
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
