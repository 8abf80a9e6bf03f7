// Trunk builds the same site, from Trunk.toml and index.html as they are.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { serve } from '../../../src/tools/site/serve.mjs';

const site = useSite();
const missing = spawnSync('trunk', ['--version']).error && 'there is no trunk on this machine';

test('trunk build makes a site that starts and has its guided runs', { skip: missing }, async (t) => {
  const folder = join(mkdtempSync(join(tmpdir(), 'netsplit-')), 'site');
  const built = spawnSync('trunk', ['build', '--dist', folder], { encoding: 'utf8', env: { ...process.env, NO_COLOR: 'true' } });
  assert.equal(built.status, 0, built.stderr);
  const server = await serve(folder);
  t.after(server.close);
  const page = await openPage(site.browser, `${server.url}lab.html#/chapter/1/light-floor`);
  await waitForApp(page);
  await page.waitForSelector('[data-lesson]');
  assertClean(page);
  await closePage(page);
});
