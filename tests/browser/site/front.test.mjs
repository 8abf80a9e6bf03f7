// The start page, by mouse, finger and keyboard.

import assert from 'node:assert/strict';
import { assertClean, closePage, hurry, openPage, useSite } from '../support/harness.mjs';
import { says } from '../support/scenes.mjs';
import { journey, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: '' });

const alive = (page) => page.waitForSelector('.stage:not(.wide, .tall) .handle');
const promised = 'Both were promised the same seat.';

/** After the cut, each caption waits for a press. */
async function playOn(page) {
  await says(page, 'The cable is cut.');
  for (const caption of ['Both are told', promised]) {
    await page.getByRole('button', { name: 'Next step' }).click();
    await says(page, caption);
  }
}

test('the first screen says what Netsplit is, and names the book', async () => {
  for (const viewport of [{ width: 1280, height: 720 }, { width: 360, height: 640 }]) {
    const page = await openPage(site.browser, site.url, { viewport, javaScript: false });
    assert.match(await page.innerText('h1'), /interactive companion to the free book Distributed systems for fun and profit/);
    const [line, picture, caption] = await Promise.all(['h1', '.stage:visible', '.say'].map((part) => page.locator(part).boundingBox()));
    assert.ok(line.y < picture.y && caption.y + caption.height <= viewport.height);
    await closePage(page);
  }
});

journey('a click cuts the cable, both are promised the seat, and the page leads to the lab and to chapter 1', async () => {
  const page = await openPage(site.browser, site.url, { reducedMotion: 'no-preference' });
  await alive(page);
  await hurry(page, 5);
  const { x, y, width, height } = await page.locator('.scissors').boundingBox();
  await page.mouse.click(x + width / 2, y + height - 20);
  await playOn(page);
  assert.equal(await page.locator('.comes .seat').count(), 2);
  assert.match(await page.getAttribute('.strip a', 'href'), /^lab\/#\/lab\/.*\?key=7$/);
  await page.click('.strip button.main:not([data-control=skip])');
  await says(page, 'Your database grows');
  assert.match(page.url(), /book\/1\/horizontal-scaling\/$/);
  await page.goBack();
  await page.getByRole('button', { name: 'Start chapter 1' }).waitFor();
  assert.ok(await page.isHidden('[data-if-returning]'), 'no scene is finished yet');
  assertClean(page);
  await closePage(page);
});

test('“Open in the lab” watches the seat that was sold twice', async () => {
  const page = await openPage(site.browser, site.url, { newcomer: true });
  await alive(page);
  await page.keyboard.press('Enter');
  await playOn(page);
  await page.click('.strip a');
  await expect(page.locator('[data-control="watched"] option:checked')).toHaveText('seat 7');
  await expect(page.locator('[data-held="Tokyo"] .value-tile').last()).toHaveText(/Ada|Chie/);
  await page.click('[data-requests="Ada"] [data-send="read"]');
  await page.waitForSelector('[data-client="Ada"][aria-label*="saw it sold"]');
  assertClean(page);
  await closePage(page);
});

test('a finger that goes through the cable cuts it, and so does a key', async () => {
  const page = await openPage(site.browser, site.url, { viewport: { width: 390, height: 844 }, touch: true });
  await alive(page);
  const cable = await page.locator('.stage .handle .cable').boundingBox();
  const [x, y] = [cable.x + cable.width, cable.y + cable.height / 2];
  const finger = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) => finger.send('Input.dispatchTouchEvent', { type, touchPoints });
  await touch('touchStart', { x: x + 90, y });
  await touch('touchMove', { x: x - 90, y });
  await touch('touchEnd');
  await playOn(page);
  await closePage(page);

  const other = await openPage(site.browser, site.url);
  await alive(other);
  await other.keyboard.press('Enter');
  await playOn(other);
  await other.keyboard.press('PageDown'); // a clicker's key
  await says(other, 'Your database grows');
  await closePage(other);
});

test('the cable of the first picture can be cut before the program has loaded', async () => {
  const page = await openPage(site.browser, site.url, {
    prepare: (page) => page.route('**/*.wasm', (route) => page.waitForSelector('[data-cut]').then(() => route.continue())),
  });
  const { x, y, width, height } = await page.locator('.wide .scissors').boundingBox();
  await page.mouse.click(x + width / 2, y + height - 20);
  await playOn(page);
  await closePage(page);
});

test('the course is prefetched once the scene has begun, and the lab later', async () => {
  const asked = [];
  const page = await openPage(site.browser, site.url, {
    prepare: async (page) => {
      page.on('request', (request) => asked.push(new URL(request.url()).pathname));
      await page.clock.install();
    },
  });
  await page.waitForLoadState('networkidle');
  assert.ok(!asked.some((path) => path.includes('netsplit-course')));
  await Promise.all([page.waitForRequest(/netsplit-course_bg/), page.mouse.click(5, 300)]);
  assert.ok(!asked.some((path) => path.includes('netsplit-lab-page')));
  await Promise.all([page.waitForRequest((request) => request.url().includes('netsplit-lab-page_bg.wasm')), page.clock.runFor(16_000)]);
  await closePage(page);
});
