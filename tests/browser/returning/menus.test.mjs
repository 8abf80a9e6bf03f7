// The menus at 1280 × 720. Which choices are common is tested natively; their sizes and places need a browser.

import assert from 'node:assert/strict';

import { assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { menuOf, settled } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();

/** @param {import('playwright-core').Locator} menu */
const isWhole = (menu) => menu.evaluate((one) => {
  const { top, bottom, right } = one.getBoundingClientRect();
  return one.scrollHeight <= one.clientHeight + 1 && top >= 0 && bottom <= innerHeight && right <= innerWidth;
});

/** @param {import('playwright-core').Locator} menu */
const covered = (menu) => menu.evaluate((one) => {
  const own = one.getBoundingClientRect();
  return [...document.querySelectorAll('.stage :is([data-node], [data-client])')].filter((mark) => {
    const { x, y, width, height } = mark.getBoundingClientRect();
    return x + width / 2 > own.left && x + width / 2 < own.right && y + height / 2 > own.top && y + height / 2 < own.bottom;
  }).map((mark) => mark.id);
});

test('no menu needs scrolling, and those of nodes and clients leave the cluster visible', async () => {
  for (const example of ['three-cities', 'six-shards']) {
    const page = await openPage(site.browser, `${site.url}#/example/${example}`, { newcomer: true, viewport: { width: 1280, height: 720 } });
    await waitForApp(page);
    await settled(page);
    const menu = page.locator('.menu');
    for (const name of ['n2', 'Ada']) {
      await menuOf(page, name);
      assert.deepEqual([await isWhole(menu), await covered(menu)], [true, []], `${name} in ${example}`);
      await page.click('[data-control="more-actions"]');
      // With “More” open the menu may slide up over the cluster, so that it needs no scrolling.
      assert.ok(await isWhole(menu), `More of ${name} in ${example}`);
      await page.keyboard.press('Escape');
      await menu.waitFor({ state: 'detached' });
    }
    await page.click('#word-rule');
    assert.ok(await isWhole(page.locator('.headline ul')), example);
    assertClean(page);
    await closePage(page);
  }
});
