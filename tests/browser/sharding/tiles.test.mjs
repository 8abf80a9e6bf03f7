// The map of a sharded cluster: tiles and chips after two crashes, cutting a link, dragging a city, and a phone's columns.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { assertClean, assertGood, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, drag, linkOf } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();

const SIX_SHARDS = readFileSync(new URL('../../../static/runs/sharding/six-shards.toml', import.meta.url), 'utf8');
const CRASHES = ['n1', 'n2'].map((node) => `\n[[script]]\nat_ms = 3000\naction = "crash"\nnode = "${node}"\n`).join('');

test('tiles show which replicas survive two crashes, and their links and cities still respond', async () => {
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(SIX_SHARDS + CRASHES, 8000)}`, { newcomer: true });
  await page.setViewportSize({ width: 1280, height: 720 });
  await waitForApp(page);
  await page.waitForSelector('[data-run-time-ns="8000000000"][data-replaying="false"]');

  assert.equal(await page.locator('#stage [data-chip]').count(), 18);
  assert.equal(await page.locator('#stage [data-role="leader"][data-serves="true"]').count(), 5);
  assert.equal(await page.locator('#stage [data-chip="B"][data-serves="false"]').count(), 3);
  assert.equal(await page.locator('.site:has([data-node="n9"]) [data-chip-note]').count(), 1);
  assert.match(await page.getAttribute('[data-client="Ada"]', 'aria-label'), /moved to n4/);
  await assertGood(page, '#stage');

  const tokyo = page.locator('[data-site="Tokyo"] .board');
  const start = await centre(tokyo);
  await drag(page, start, { x: start.x - 40, y: start.y });
  await page.locator('[data-control="fit"]').waitFor();
  assert.ok(Math.abs((await centre(tokyo)).x - (start.x - 40)) < 3, 'the city stays where it was dropped');

  const link = await centre(page.locator('[data-link="n1-n3"] .wire'));
  await drag(page, { x: link.x, y: link.y - 30 }, { x: link.x, y: link.y + 30 });
  await page.locator('[data-link="n1-n3"][aria-pressed="true"]').waitFor({ state: 'attached' });

  await page.setViewportSize({ width: 390, height: 844 });
  await page.locator('[data-tile="short"]').first().waitFor();
  await assertGood(page, '#stage');
  assertClean(page);
  await closePage(page);
});
