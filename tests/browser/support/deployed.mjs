// The site as it is deployed: where it is, how to pack another build of it, and a visit that loads every kind of file.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { control, openTool, playUntil } from './lab.mjs';

export const deployed = process.env.NETSPLIT_SITE ?? fileURLToPath(new URL('../../../dist/', import.meta.url));
/** What `make build` packs. A test that changes a copy of it gets a second build without compiling. */
export const unpacked = fileURLToPath(new URL('../../../target/unpacked/', import.meta.url));

/** What a page shows once its program has started. */
export const READY = { scene: '#front :is(.stage:not(.wide, .tall), .sd-view .sd, .slider-stage ~ .strip button)', lab: '[data-run-hash]', part: '#part-steps [data-step]', practice: '.question[data-kind]', exercise: '[data-finding] .sd' };

/** @param {string} path such as `book/1/` */
export const readPage = (path) => readFileSync(join(deployed, path, 'index.html'), 'utf8');

/** The paths of the deployed pages that are folders, such as `book/1/`, except those that only forward. */
export const pages = () => readdirSync(deployed, { recursive: true, encoding: 'utf8' })
  .filter((file) => basename(file) === 'index.html')
  .map((file) => file.slice(0, -'index.html'.length))
  .filter((path) => !readPage(path).includes(' data-home='))
  .sort();

/**
 * Runs the last step of `make build`.
 * @param {string} from
 * @param {string} to
 */
export function pack(from, to) {
  execFileSync(process.execPath, [fileURLToPath(new URL('../../../src/tools/site/pack.mjs', import.meta.url)), from, to], { stdio: 'pipe' });
}

/**
 * From the start page through every kind of page and program, and to everything that they fetch late.
 * @param {import('playwright-core').Page} page
 */
export async function useEverything(page) {
  const goTo = (/** @type {string} */ hash) => page.evaluate((hash) => { location.hash = hash; }, hash);
  const openArea = (/** @type {string} */ area) => page.click(`.site-header [data-area="${area}"]`);
  await page.waitForSelector(READY.scene);
  // After a redeploy, a cached page of the old build reloads itself, which cancels a navigation that has just begun. So the visit
  // waits for each page to be of the start page's build. The single file has no folder of files.
  const files = /files\/\w+\/$/.exec(await page.evaluate(() => document.documentElement.dataset.files ?? ''));
  const arrive = (/** @type {string} */ selector) => page.waitForSelector(`${files ? `html[data-files$="${files[0]}"] ` : ''}${selector}`);
  await openArea('book/');
  await arrive('.optional');
  await page.waitForLoadState();
  // They are already unfolded if the latest scene was one of them.
  if (!(await page.locator('#chapter-1 .optional[open]').count())) await page.click('#chapter-1 .optional summary');
  await page.locator('a[href$="book/1/#performance"]').click();
  await arrive('.sidebar [href="#performance"][aria-current]');
  const card = page.locator('[data-card][href$="book/1/nines/"]');
  await card.locator('img').evaluate((/** @type {HTMLImageElement} */ cover) => cover.decode());
  await card.click();
  await arrive(READY.scene);
  await goTo('#deeper');
  await page.frameLocator('#part iframe').locator(READY.lab).waitFor();

  await page.fill('.site-search input', 'quorum');
  await page.click('.site-results a[href$="glossary/quorum/"]');
  await arrive('h1:text-is("Quorum")');
  await page.click('main a[href*="lab/#/lab/"]');
  await arrive(READY.lab);
  // The lab would otherwise resume the term's run.
  await page.evaluate(() => addEventListener('pagehide', () => sessionStorage.clear()));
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
  await page.click('.site-name');
  await page.waitForSelector(READY.scene);
}
