// A setting that is pinned below the map, its trend, and the experiments that open on one.

import assert from 'node:assert/strict';

import { assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, openSettings } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();

test('a pinned setting opens its trend and its table by keyboard, and goes into the address', async () => {
  const page = await openPage(site.browser, `${site.url}#/example/three-cities`, { viewport: { width: 1280, height: 720 } });
  await waitForApp(page);
  await openSettings(page);
  await control(page, 'cache_ms').focus();
  await control(page, 'pin').press('Enter');
  await page.locator('[data-control="pinned"]:focus').press('End');
  await page.locator('[data-trend="final"] .trend-stops .current', { hasText: '5' }).waitFor();
  await control(page, 'show-table').press('Enter');
  const column = (design, hasText) => page.locator(`[data-designs="final"] th[data-design="${design}"]`, { hasText });
  await column('current', /Cache for 5\ss/).waitFor();
  await control(page, 'pinned').press('ArrowLeft');
  await column('current', /Cache for 4\ss/).waitFor();
  assert.equal(await column('previous').textContent(), 'No cache');
  await page.waitForURL(/before=.*pin=cache_ms/);
  await control(page, 'unpin').click();
  await control(page, 'load').waitFor();
  assertClean(page);
  await closePage(page);
});

test('an experiment opens on its trend, a click on a point moves the slider, and the address restores it', async () => {
  const page = await openPage(site.browser, `${site.url}#/experiment/cost-of-nodes`, { viewport: { width: 1280, height: 720 } });
  await waitForApp(page);
  const point = (stop) => page.locator(`[data-trend="final"] [data-plot="messages"] [data-stop="${stop}"]`);
  const [first, last] = [await point(1).boundingBox(), await point(9).boundingBox()];
  assert.ok(last.x > first.x + 3 * first.width, 'the points are spread across the plot');
  await point(9).click();
  await point(9).locator('.current').waitFor();
  const messages = await point(9).getAttribute('data-value');
  await page.waitForURL(/#\/lab\/.*pin=nodes/);
  await page.reload();
  await point(9).locator('.current').waitFor();
  assert.equal(await point(9).getAttribute('data-value'), messages);
  assertClean(page);
  await closePage(page);
});
