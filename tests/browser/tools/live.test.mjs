// What is changed while `make serve` runs shows in the open page. Its files are a few words here, and building is copying.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { appendFileSync, chmodSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { launch } from '../support/harness.mjs';

const FILES = {
  'index.html': '<html><head><link rel="stylesheet" href="style.css"></head><body>first</body></html>',
  'static/style.css': 'body { color: rgb(1, 1, 1) }',
  'src/main.rs': '',
  // Fails if the program is wrong.
  make: '#!/bin/sh\n! grep wrong src/main.rs && cp index.html static/style.css site/\n',
};

test('a style is shown at once, anything else by loading the page anew, and what fails to build not at all', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-live-'));
  for (const part of ['src', 'static', 'site']) mkdirSync(join(folder, part));
  const write = (name) => writeFileSync(join(folder, name), FILES[name]);
  Object.keys(FILES).forEach(write);
  chmodSync(join(folder, 'make'), 0o755);
  writeFileSync(join(folder, 'site/index.html'), FILES['index.html']);
  writeFileSync(join(folder, 'site/style.css'), FILES['static/style.css']);

  const live = spawn('node', [fileURLToPath(new URL('../../../src/tools/site/live.mjs', import.meta.url)), 'site', '0'], {
    cwd: folder, env: { ...process.env, MAKE: join(folder, 'make') }, stdio: ['ignore', 'pipe', 'inherit'],
  });
  t.after(() => live.kill());
  const lines = createInterface({ input: live.stdout })[Symbol.asyncIterator]();
  /** The next line that the server prints and that matches. */
  const said = async (pattern) => {
    for (;;) {
      const { value, done } = await lines.next();
      assert.ok(!done, 'the server has ended');
      if (pattern.test(value)) return value;
    }
  };
  const address = (await said(/served at/)).match(/http\S+/)[0];

  const browser = await launch();
  t.after(() => browser.close());
  const page = await browser.newPage();
  await Promise.all([page.waitForResponse(/\/live$/), page.goto(address)]);
  await page.evaluate(() => { globalThis.loadedOnce = true; });

  FILES['static/style.css'] = 'body { color: rgb(2, 2, 2) }';
  write('static/style.css');
  await page.waitForFunction(() => getComputedStyle(document.body).color === 'rgb(2, 2, 2)');
  assert.match(await said(/style\.css/), /shown after/);
  assert.equal(await page.evaluate(() => globalThis.loadedOnce), true, 'the page was not loaded anew');

  appendFileSync(join(folder, 'src/main.rs'), 'wrong');
  assert.match(await said(/main\.rs/), /not built/);
  assert.equal(await page.evaluate(() => globalThis.loadedOnce), true, 'the page stays as it was');

  write('src/main.rs');
  FILES['index.html'] = FILES['index.html'].replace('first', 'second');
  write('index.html');
  await page.waitForFunction(() => document.body.textContent === 'second' && !globalThis.loadedOnce);
});
