// Playing the design challenges, with a mouse and on a phone.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, drag, run } from '../support/lab.mjs';
import { journey, test } from '../support/tiers.mjs';

const site = useSite();

journey('the examples lead to the challenges, where one drag solves the first level and the list records it', async () => {
  const page = await openPage(site.browser, site.url, { newcomer: true, viewport: { width: 1280, height: 720 } });
  await waitForApp(page);
  await control(page, 'example').selectOption('challenges/');
  await page.getByRole('link', { name: 'Play level 1:' }).click();
  await page.waitForSelector('[data-level="shop"] [data-solved="false"]');
  await assertGood(page, '[data-level]');

  await drag(page, await centre(page.locator('[data-node="n1"]')), await centre(page.locator('[data-client="Ada"]')));
  await control(page, 'debrief').filter({ hasText: 'Propagation delay' }).waitFor();
  await page.locator('.debrief td[data-reached="true"]').nth(1).waitFor();
  await assertGood(page, '[data-level]');

  await control(page, 'next-level').click();
  await page.waitForSelector('[data-level="login"] [data-solved="false"]');
  await page.goBack();
  await page.waitForSelector('[data-level="shop"] [data-solved="true"]');
  await page.getByRole('link', { name: 'All levels' }).click();
  await page.getByRole('link', { name: 'Play level 2:' }).waitFor();
  assertClean(page);
  await closePage(page);
});

test('on a phone, a missed goal plays its failure and follows a request, and the level can be solved', async () => {
  const page = await openPage(site.browser, `${site.url}#/challenge/login`, { newcomer: true, viewport: { width: 390, height: 844 } });
  await control(page, 'level-add').click();
  await page.waitForSelector('[data-node="n2"]');
  await page.locator('[data-fault="goal"]', { hasText: '0% of writes succeed if n1 fails' }).waitFor();
  await control(page, 'show-failure').click();
  await page.locator('[data-test-ended="true"]', { hasText: /Ada’s write at .* failed/ }).waitFor();
  await page.waitForSelector('[data-meter="availability"] .meter-now.failed');
  await control(page, 'follow-victim').click();
  await page.waitForSelector('[data-request]');
  assert.equal((await run(page)).playing, false);

  await control(page, 'back-to-design').click();
  await control(page, 'level-add').click();
  await control(page, 'debrief').filter({ hasText: 'Redundancy' }).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  assertClean(page);
  await closePage(page);
});

test('a level with a fixed load says so, and has no slider', async () => {
  const page = await openPage(site.browser, `${site.url}#/challenge/leaderboard`, { newcomer: true });
  assert.equal(await control(page, 'load-locked').textContent(), 'Fixed by the assignment');
  assert.equal(await control(page, 'load-rate').count(), 0);
  assertClean(page);
  await closePage(page);
});
