// The trade button, and the table of two designs.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { assertClean, assertGood, closePage, hurry, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, linkOf, openSettings, play, touchDrag } from '../support/lab.mjs';
import { expect } from '../support/timing.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();

async function firstScreen(options) {
  const page = await openPage(site.browser, site.url, { newcomer: true, ...options });
  await waitForApp(page);
  await hurry(page, 5);
  return page;
}

/** The previous design's total and the current one's, once the table has stopped counting. */
const totals = async (page, row) => {
  const cells = page.locator(`[data-designs="final"] [data-total="${row}"] [data-design]`);
  await cells.first().waitFor();
  return cells.evaluateAll((all) => all.map((cell) => Number(cell.getAttribute('data-value'))));
};

test('the keyboard makes the trade and keeps its focus, and a reload and Undo work', async () => {
  const page = await firstScreen({ viewport: { width: 1280, height: 720 }, reducedMotion: 'no-preference' });
  await page.locator('[data-link="n2-n3"]').press('Enter');
  await control(page, 'cut-off').press('Enter');
  await control(page, 'trade').filter({ hasText: 'Keep serving' }).waitFor();
  const promised = await page.textContent('[data-trade-details]');
  await control(page, 'trade').press('Enter');
  const [failed, stale] = [await totals(page, 'failed'), await totals(page, 'stale')];
  assert.ok(promised.includes(`failed requests fall from ${failed[0]} to ${failed[1]}`), promised);
  assert.ok(failed[0] > 0 && stale[0] === 0 && stale[1] > 0, `${failed} failed, and ${stale} were stale`);
  await page.locator('[data-control="trade"]:focus', { hasText: 'Keep reads fresh' }).waitFor();
  await assertGood(page, '.results');

  await page.waitForURL(/before=/);
  await page.reload();
  // The address may be a second old, and so from the middle of the replay.
  await play(page, true);
  assert.deepEqual(await totals(page, 'failed'), failed);
  await control(page, 'undo').click();
  await page.locator('#word-rule', { hasText: 'synchronous replication' }).waitFor();
  await page.locator('[data-designs]').waitFor({ state: 'detached' });
  assertClean(page);
  await closePage(page);
});

test('on a phone with reduced motion, a drag leads to a paused table that fits with its button, and the map stays where it is', async () => {
  const page = await firstScreen({ viewport: { width: 390, height: 844 }, touch: true, colorScheme: 'dark' });
  const map = await page.locator('#stage').boundingBox();
  const tokyo = await centre(page.locator('[data-node="n3"]'));
  await touchDrag(page, tokyo, { x: tokyo.x + 20, y: tokyo.y + 150 }, { sideways: 12 });
  await control(page, 'trade').filter({ hasText: 'Respond faster' }).tap();
  const [[slow, fast], stale] = [await totals(page, 'write-ms'), await totals(page, 'stale')];
  assert.ok(fast < slow / 50 && stale[0] === 0 && stale[1] > 0, `${slow} and ${fast} ms, ${stale} stale`);
  await page.locator('[data-playing="false"]').waitFor();
  await expect(control(page, 'trade')).toBeInViewport({ ratio: 1 });
  assert.deepEqual(await page.locator('#stage').boundingBox(), map);
  await assertGood(page, '.results');
  const choice = await page.request.get(await control(page, 'choice').evaluate((link) => link.href));
  assert.ok(choice.ok(), choice.url());
  await expect(page.locator('[data-meter]')).toHaveCount(0);
  await control(page, 'designs-close').tap();
  await page.locator('[data-meter="availability"]').waitFor();
  assertClean(page);
  await closePage(page);
});

const headline = (page) => page.locator('[data-result-headline] [data-status]');

test('the sentence and Settings open the table', async () => {
  const page = await firstScreen({ viewport: { width: 1280, height: 720 } });
  await page.click('#word-rule');
  await page.click('[data-choice="read-replicas"]');
  await expect(headline(page)).toContainText(/^Reads take .*reads are stale/);
  await expect(page.locator('[data-total="read-ms"]')).toBeVisible();
  await expect(page.locator('[data-total="write-ms"]')).toBeHidden();

  await openSettings(page);
  await control(page, 'heartbeat_ms').fill('50');
  await control(page, 'heartbeat_ms').press('Enter');
  await expect(page.locator('th[data-design="current"]')).toHaveText('Heartbeat interval: 50 ms');
  await expect(headline(page)).toContainText('No measurable difference.');
  assertClean(page);
  await closePage(page);
});

const run = (name) => readFileSync(new URL(`../../../static/runs/replication/${name}.toml`, import.meta.url), 'utf8');
const OUTAGE = `script = [{ at_ms = 2000, action = "isolate", site = "n3" }]\n${run('three-cities')}`;

test('an embed of a table shows the lab’s designs and figures, beside its map and its headline', async () => {
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(OUTAGE, 4000)}`, { newcomer: true });
  await control(page, 'trade').press('Enter');
  const cells = '[data-designs="final"] [data-design]';
  await totals(page, 'failed');
  const table = await page.locator(cells).allTextContents();
  assert.match(table.slice(0, 2).join(), /synchronous.*,./i);
  await control(page, 'share').click();
  await control(page, 'share-embed').click();
  const address = /src="([^"]*)"/.exec(await control(page, 'embed').inputValue())[1].replaceAll('&amp;', '&');
  await closePage(page);

  const embed = await openPage(site.browser, address, { viewport: { width: 640, height: 480 } });
  await totals(embed, 'failed');
  await expect(embed.locator(cells)).toHaveText(table);
  for (const part of ['#stage', '[data-result-headline]', '[data-designs]']) await expect(embed.locator(part)).toBeInViewport({ ratio: 0.99 });
  await expect(control(embed, 'trade')).toHaveCount(0);
  assertClean(embed);
  await closePage(embed);
});

test('a paused link to an overload has its button before any click', async () => {
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(run('scaling-reads'), 4000)}`, { newcomer: true });
  await control(page, 'serve-more').waitFor();
  assertClean(page);
  await closePage(page);
});
