// The site as it is deployed: where it is, how to pack another build of it, and a visit that loads every kind of file.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

import { control, openTool, playUntil } from './lab.mjs';

export const deployed = fileURLToPath(new URL('../../../dist/', import.meta.url));
/** What `make build` packs. A test that changes a copy of it gets a second build without compiling. */
export const unpacked = fileURLToPath(new URL('../../../target/unpacked/', import.meta.url));

/** The doors: their pages, what is there when they can be used, and their modules with their functions' names. */
export const DOORS = {
  front: { page: '', ready: '.stage:not(.wide, .tall)', module: 'netsplit-front' },
  theatre: { page: 'theatre.html#/chapter/1', ready: '.cards', module: 'netsplit-theatre' },
  lab: { page: 'lab.html', ready: '[data-run-hash]', module: 'netsplit-lab-page' },
};

/**
 * Runs the last step of `make build`.
 * @param {string} from
 * @param {string} to
 */
export function pack(from, to) {
  execFileSync(process.execPath, [fileURLToPath(new URL('../../../src/tools/site/pack.mjs', import.meta.url)), from, to], { stdio: 'pipe' });
}

/**
 * From the start page through all three programs, and to everything that they fetch late.
 * @param {import('playwright-core').Page} page
 */
export async function useEverything(page) {
  const goTo = (/** @type {string} */ hash) => page.evaluate((hash) => { location.hash = hash; }, hash);
  await page.waitForSelector(DOORS.front.ready);
  await page.click('a.shelf');
  await page.waitForSelector(DOORS.theatre.ready);
  await goTo('#/term/quorum');
  await page.click('.terms article a[href*="lab.html#/lab/"]');
  await page.waitForSelector(DOORS.lab.ready);
  await page.goto(page.url().replace(/#.*/, ''));
  await playUntil(page, 900);
  await openTool(page, 'events');
  await page.locator('.happened-row[data-kind="handled"]', { hasText: /n\d handled/ }).last().click();
  await openTool(page, 'code');
  await page.waitForSelector('.code-note[data-compiled="true"]');
  await page.evaluate(() => Promise.all([...document.fonts].map((font) => font.load())));
  await goTo('#/history');
  await control(page, 'history-example').click();
  await page.waitForSelector('.judging [data-verdict="linearizable"][data-state="broken"]');
  assert.ok(page.workers().length > 0, 'a worker has judged');
  await page.click('h1 a');
  await page.waitForSelector(DOORS.front.ready);
}
