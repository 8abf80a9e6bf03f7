// The table of all modes on the page. Its numbers are tested natively (src/experiments/all_modes/tests.rs).

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control, netsplit, openPresent } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();

const LAPTOP = { viewport: { width: 1280, height: 720 }, newcomer: true };
const PHONE = { viewport: { width: 390, height: 844 }, newcomer: true, touch: true };

const cell = (page, mode, column) => page.locator(`[data-half="faulty"] [data-mode="${mode}"] [data-column="${column}"]`);
const ready = (page) => page.locator('.modes[data-updating="false"]').waitFor();
const numbers = (page) => page.locator('.modes td').allTextContents();

async function openTable(options) {
  const page = await openPage(site.browser, `${site.url}#/open/all-modes`, options);
  await ready(page);
  return page;
}

async function cutTokyo(page) {
  await page.locator('[data-link="n1-n3"]').press('Enter');
  await control(page, 'modes-fault').waitFor();
  await ready(page);
}

async function saved(page, format) {
  const [download] = await Promise.all([page.waitForEvent('download'), control(page, `modes-${format}`).click()]);
  return readFileSync(await download.path(), 'utf8');
}

for (const [device, options] of sample('devices', Object.entries({ laptop: LAPTOP, phone: PHONE }))) {
  test(`on a ${device}, the table follows a cut, a row adopts its mode, and a cell opens its run`, async () => {
    const page = await openTable(options);
    await expect(cell(page, 'failover', 'lost_writes')).toHaveAttribute('data-shade', '3');
    await expect(page.locator('[data-mode="raft"] td:visible')).toHaveCount(5);
    const colours = await page.locator('[data-half="healthy"] [data-column="write_ms"] button').evaluateAll((all) => all.map((one) => getComputedStyle(one).backgroundColor));
    assert.ok(new Set(colours).size > 4, `${colours}`);
    await cutTokyo(page);
    await expect(cell(page, 'quorum', 'availability')).toHaveText('100%');
    await assertGood(page, '.modes');
    const [map, table] = [await page.locator('#stage').boundingBox(), await page.locator('.modes').boundingBox()];
    assert.ok(options.touch ? map.y + map.height <= table.y : map.x + map.width <= table.x);
    await page.click('[data-mode="raft"] th button');
    await expect(page.locator('#word-rule')).toContainText('Raft');
    await control(page, 'undo').click();
    await expect(page.locator('[data-mode="synchronous"] th button')).toHaveAttribute('aria-pressed', 'true');
    await ready(page);
    await cell(page, 'one', 'fresh_reads').click();
    await expect(page.locator('#word-rule')).toContainText('leaderless');
    await page.locator('[data-run-time-ns="15000000000"]').waitFor();
    assertClean(page);
    await closePage(page);
  });
}

test('a link, a slide, a picture, a CSV file and the command show the same table', async () => {
  const page = await openTable(LAPTOP);
  await control(page, 'modes-columns').click();
  await expect(page.locator('[data-mode="raft"] td')).toHaveCount(12);
  const expected = await numbers(page);
  await cutTokyo(page);
  await control(page, 'modes-fault').click();
  await page.waitForURL(/fault=leader&columns=all/);
  await ready(page);
  assert.equal((await saved(page, 'csv')).trim(), netsplit('compare', page.url(), '--cut-off-leader', '--csv').trim());
  const picture = await saved(page, 'svg');
  assert.deepEqual(expected.filter((text) => !picture.includes(`>${text}<`)), []);
  const other = await openPage(site.browser, page.url(), PHONE);
  await ready(other);
  await expect(other.locator('[data-half="healthy"] [data-mode="raft"]')).toBeInViewport();
  await expect(other.locator('[data-mode="raft"] td:visible')).toHaveCount(12);
  assert.deepEqual(await numbers(other), expected);
  await closePage(other);
  await openPresent(page);
  for (const name of ['present-add', 'present-list']) await control(page, name).click();
  await page.locator('main.hides').waitFor();
  await expect(page.locator('.modes')).toHaveCount(0);
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(page.locator('.panels .modes')).toBeVisible({ timeout: 1000 });
  }).toPass();
  await ready(page);
  assert.deepEqual(await numbers(page), expected);
  assertClean(page);
  await closePage(page);
});
