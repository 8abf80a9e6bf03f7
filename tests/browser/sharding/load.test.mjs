// The Load slider and the throughput meter. The rates and the sentences are checked natively (src/lab/design/load/tests.rs).

import assert from 'node:assert/strict';

import { accessibilityProblems, assertClean, closePage, hurry, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, drag, play, settled } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();

test('a drag raises the load, and with a capacity the primary refuses requests', async () => {
  const page = await openPage(site.browser, `${site.url}#/lab`, { newcomer: true, viewport: { width: 1280, height: 720 } });
  await waitForApp(page);
  const [meter, slider, flags] = ['[data-meter="throughput"]', '[data-control="load-rate"]', '[data-flag^="Load"]'].map((one) => page.locator(one));
  assert.equal(await meter.count(), 0);
  await control(page, 'load').click();
  await slider.waitFor();

  const middle = await centre(slider);
  await drag(page, { x: middle.x - 40, y: middle.y }, middle);
  await expect(flags).toHaveAttribute('data-flag', 'Load 24 to 500');
  await page.keyboard.press('Control+z');
  await expect(flags).toHaveCount(0);
  for (let step = 0; step < 5; step += 1) {
    await slider.press('ArrowRight');
    await settled(page);
  }
  await expect(slider).toHaveAttribute('aria-valuetext', '300 requests per second');

  await control(page, 'set-capacity').click();
  await play(page, true);
  await hurry(page, 5);
  await expect(meter).toContainText('Each node handles 250 messages/s');
  await expect(page.locator('[data-status]')).toContainText('because the primary');
  await play(page, false);
  await expect(page.locator('#stage [data-load="overloaded"]').first()).toHaveText(/^\d+% busy$/);
  const last = await page.locator('[data-meter]').last().boundingBox();
  assert.ok(last && last.y + last.height <= 720, 'the meters fit without scrolling');
  assert.deepEqual(await accessibilityProblems(page, '.control-row'), []);
  assertClean(page);
  await closePage(page);
});

test('Serve more shards an overloaded cluster and then triples it', async () => {
  const page = await openPage(site.browser, site.url, { newcomer: true, viewport: { width: 1280, height: 720 } });
  await waitForApp(page);
  await control(page, 'load').click();
  await control(page, 'set-capacity').click();
  await settled(page);
  await control(page, 'load-rate').fill('14');
  await play(page, true);
  await expect(page.locator('[data-status]')).toContainText('The cluster is overloaded');
  for (const design of ['Range sharding', '9 nodes, sharded']) {
    await control(page, 'serve-more').click();
    await expect(page.locator('[data-designs="final"] th[data-design="current"]')).toHaveText(design);
  }
  const cells = page.locator('[data-total="throughput"] [data-design]');
  const [three, nine] = await cells.evaluateAll((all) => all.map((cell) => Number(cell.dataset.value)));
  assert.ok(nine >= 2.7 * three, `${three} and ${nine} requests a second`);
  await expect(cells.last()).toContainText('linear');
  await expect(page.locator('#word-replicas')).toHaveText('with 2 replicas');
  assertClean(page);
  await closePage(page);
});
