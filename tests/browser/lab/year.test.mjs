// “Run a year”.

import assert from 'node:assert/strict';

import { assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();
const writes = (page, hasText) => page.locator('[data-year="final"] [data-total="writes-down"] [data-design="current"]', { hasText });

async function firstScreen(width, height) {
  const page = await openPage(site.browser, `${site.url}#/example/three-cities`, { viewport: { width, height } });
  await waitForApp(page);
  return page;
}

test('a year’s downtime is cut by keyboard, and the year survives a reload', async () => {
  const page = await firstScreen(1280, 720);
  await control(page, 'year').press('Enter');
  await writes(page, '100 days').waitFor();
  await control(page, 'stay-up-longer').press('Enter');
  await writes(page, '10 days').waitFor();
  await page.locator('[data-control="stay-up-longer"]:focus').waitFor();
  await control(page, 'uptime').press('ArrowRight');
  await control(page, 'site-uptime').selectOption('90%');
  await control(page, 'repair').selectOption('an hour');
  await page.waitForURL(/year=95&site-uptime=90&repair=1h&previous=/);
  await page.reload();
  await writes(page, '21 days').waitFor();
  assertClean(page);
  await closePage(page);
});

test('on a phone, a card plays on the map until the year closes', async () => {
  const page = await firstScreen(390, 844);
  const crashed = page.locator('.stage [data-state="down"]');
  await control(page, 'year').click();
  await page.locator('[data-down="2"]').click();
  await crashed.nth(1).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await control(page, 'close-year').click();
  await crashed.first().waitFor({ state: 'detached' });
  assertClean(page);
  await closePage(page);
});
