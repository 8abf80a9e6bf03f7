// Following one request: its arrows on the map, its waterfall, and its link.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, linkOf, menuOf, run, settled } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();

const CUT_AT_FIVE = `
protocol = { name = "primary-backup", acks = 2 }
sites = [{ name = "Ashburn", latitude = 39, longitude = -77.5 }, { name = "London", latitude = 51.5, longitude = -0.1 },
  { name = "Tokyo", latitude = 35.7, longitude = 139.7 }]
nodes = [{ name = "n1", site = "Ashburn" }, { name = "n2", site = "London" }, { name = "n3", site = "Tokyo" }]
clients = [{ name = "Ada", site = "Ashburn", timeout = "1650ms", pace = { kind = "silent" } },
  { name = "Bo", site = "Tokyo", pace = { kind = "silent" } }]
script = [{ at = "5s", action = "cut", between = ["n1", "n3"] }]`;

const numbers = (page, selector) => page.locator(selector).allTextContents().then((all) => all.toSorted());

test('a request is sent while paused, followed, reloaded and closed, and a failed one shows where it stopped', async () => {
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(CUT_AT_FIVE, 4800)}`, { newcomer: true });
  await waitForApp(page);
  await page.waitForSelector('[data-run-time-ns="4800000000"][data-replaying="false"]');
  const write = async () => {
    await menuOf(page, 'Ada');
    await page.click('.menu [data-action="write"]');
  };

  await write();
  await page.locator('#follow').filter({ hasText: 'The network took' }).waitFor();
  await page.waitForSelector('[data-request="0"]');
  assert.equal((await run(page)).playing, false);
  assert.deepEqual(await numbers(page, '[data-path-part] .number'), ['1', '2', '3', '4']);
  assert.deepEqual(await numbers(page, '.follow-arrows .numbers text'), ['1', '2', '3', '4']);
  const totals = await page.locator('[data-spent]').evaluateAll((all) => all.map((one) => Number(one.getAttribute('data-value'))));
  assert.equal(totals.reduce((a, b) => a + b), Number(await page.getAttribute('[data-request]', 'data-value')));
  assert.equal(await page.locator('.dimmed [data-client="Bo"]').count(), 1);
  assert.equal(await page.locator('.meter-list').count(), 0);
  await assertGood(page, '.waterfall');

  await page.waitForFunction(() => /\?request=0(&|$)/.test(location.hash));
  await page.reload();
  await waitForApp(page);
  await page.waitForSelector('[data-request="0"]');
  await page.keyboard.press('Escape');
  await page.waitForSelector('.meter-list');

  await settled(page);
  await page.click('[data-client="Ada"]');
  await page.waitForSelector('[data-request="0"]');
  // The link is cut before Tokyo's acknowledgement of this write arrives.
  await write();
  await page.waitForSelector('[data-stop="n1"]');
  await page.waitForSelector('[data-hop="lost"]', { state: 'attached' });
  assert.match(await page.innerText('.waterfall'), /was lost, because/);
  await control(page, 'follow-done').click();
  await page.waitForSelector('#status:focus');
  assertClean(page);
  await closePage(page);
});
