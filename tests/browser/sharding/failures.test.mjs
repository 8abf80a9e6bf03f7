// Two crashes take down one shard of six, and the page says which one and why.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';

import { assertClean, closePage, hurry, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, linkOf, play, stepToAnswer } from '../support/lab.mjs';
import { journey } from '../support/tiers.mjs';

const site = useSite();

const CRASHES = 'script = [{ at_ms = 2000, action = "crash", node = "n1" }, { at_ms = 4000, action = "crash", node = "n2" }]\n';

journey('one shard loses its majority, and serves again after “Restart both”', async () => {
  const example = await readFile(new URL('../../../static/runs/sharding/six-shards.toml', import.meta.url), 'utf8');
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(CRASHES + example, 7000)}`, { newcomer: true, viewport: { width: 1280, height: 720 } });
  await waitForApp(page);
  await page.waitForSelector('[data-availability="B"][data-condition="unavailable"]');
  assert.match(await page.locator('[data-status]').textContent(), /12 of 60 keys are unavailable/);
  assert.match(await page.locator('[data-status]').innerText(), /^Shard B has lost its majority:\sonly n9 is left/);
  const last = await page.locator('[data-availability="F"]').boundingBox();
  assert.ok(last && last.height >= 16 && last.y + last.height <= 720, `the last row is at ${JSON.stringify(last)}`);

  await control(page, 'by-client').click();
  await page.waitForSelector('[data-availability]', { state: 'detached' });
  await control(page, 'by-shard').click();
  await page.locator('[data-availability="B"] button').click();
  await stepToAnswer(page);
  await page.waitForSelector('#why strong:has-text("Shard B is unavailable")');
  await control(page, 'story-close').click();

  await control(page, 'restart-replicas').click();
  await play(page, true);
  await hurry(page, 5);
  await page.waitForSelector('[data-availability="B"][data-condition="working"]');
  assertClean(page);
  await closePage(page);
});
