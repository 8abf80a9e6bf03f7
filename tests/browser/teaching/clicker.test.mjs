// Presents with a clicker alone, which has only Page Down and Page Up.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { assertClean, closePage, hurry, openPage, useSite } from '../support/harness.mjs';
import { control, openPresent, play, settled } from '../support/lab.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();
const LAPTOP = { viewport: { width: 1280, height: 720 } };
const STORED = 'netsplit.present';

/** The number of the current slide, and the number of slides. */
const place = async (page) => (await page.locator('.present-place').innerText()).match(/\d+/g).map(Number);

/** Presses a key, and waits until the page has drawn the result. A drawn scene that has loaded plays faster. */
async function press(page, key) {
  await page.locator('.present-next:not([aria-disabled])').waitFor();
  if (await page.locator('.wall-scene').count()) {
    // A scene on the cluster replaces its frame.
    await page.waitForFunction(() => {
      const frame = document.querySelector('iframe');
      return !frame || frame.contentDocument?.querySelector('[data-control="previous-step"]');
    });
    for (const frame of page.frames().slice(1)) await hurry(frame, 30).catch(() => {});
  }
  await page.keyboard.press(key);
  await settled(page);
}

const table = (page) => page.locator('[data-designs="final"]');
const result = (page) => table(page).or(page.locator('[data-trend="final"]'));

/** Adds a slide that ends on the table of two designs, and checks that the keys alone lead to that table. */
async function presentOwnSlide(page) {
  await hurry(page, 30);
  await page.locator('[data-link="n1-n3"]').press('Enter');
  await play(page, true);
  await control(page, 'trade').filter({ hasText: 'Keep serving' }).press('Enter');
  const saved = await table(page).textContent();
  await openPresent(page);
  await control(page, 'present-add').click();
  await control(page, 'entry-question').fill('What does this cost?');
  for (const keys of [['F5', 'PageDown', 'PageDown'], ['PageUp', 'PageDown']]) {
    for (const key of keys) {
      await expect(page.locator('[data-designs]')).toHaveCount(['F5', 'PageUp'].includes(key) ? 1 : 0);
      await page.keyboard.press(key);
    }
    await expect(table(page)).toHaveText(saved);
  }
  await page.keyboard.press('Escape');
}

/** The table or the trend with which the current slide ends, if it is at its end. In chapter 1's lesson, only the scenes have neither. */
async function ending(page) {
  const isAtEnd = /^(Next|The end)$/.test(await control(page, 'present-next').innerText());
  if (!isAtEnd || await page.locator('.wall-scene, .guided').count() > 0) return undefined;
  await expect(result(page)).toBeInViewport({ ratio: 0.99 });
  return result(page).textContent();
}

test('a clicker leads through the user’s slide and chapter 1’s lesson to each saved ending, and back to an earlier one', async () => {
  const page = await openPage(site.browser, site.url, LAPTOP);
  await presentOwnSlide(page);
  const own = await page.evaluate((key) => localStorage.getItem(key), STORED);
  await page.goto(`${site.server.url}teach/`);
  await page.locator('.lesson-rows').getByRole('link', { name: 'Present', exact: true }).first().click();
  const [first, slides] = await place(page);
  assert.equal(first, 1);
  assert.equal(await page.locator('.present-panel, [data-right], [data-notice]').count(), 0);

  await hurry(page, 30);
  const [seen, endings] = [new Set(), new Map()];
  // Playwright's isEnabled() also reads aria-disabled, which the button has for a moment after each question.
  while (await page.locator('.present-next:enabled').count()) {
    seen.add((await place(page))[0]);
    await press(page, 'PageDown');
    const text = await ending(page);
    if (text) endings.set((await place(page))[0], text);
  }
  assert.deepEqual([seen.size, new Set(endings.values()).size], [slides, 5]);
  assert.equal(await control(page, 'present-next').innerText(), 'The end');

  await page.reload();
  assert.deepEqual(await place(page), [slides, slides]);
  assert.equal(await page.locator('[data-right]').count(), 0, 'a reload hides the answer again');
  // The whole way back is tested natively (src/lab/teach/present/remote/tests.rs).
  const previous = Math.max(...[...endings.keys()].filter((slide) => slide < slides));
  while ((await place(page))[0] > previous) await press(page, 'PageUp');
  await expect(result(page)).toHaveText(endings.get(previous));

  await page.keyboard.press('Escape');
  await control(page, 'present-keep').waitFor();
  assert.equal(await page.locator('[data-entry]').count(), slides);
  assert.equal(await page.evaluate((key) => localStorage.getItem(key), STORED), own);
  await page.goBack();
  assert.deepEqual(await place(page), [previous, slides]);
  assertClean(page);
  await page.goBack();
  await page.waitForSelector('.lesson-rows');
  await closePage(page);
});

test('Page Up goes back into a cartoon, a diagram and a “Go deeper” part at their last step', async () => {
  const page = await openPage(site.browser, site.url, LAPTOP);
  await openPresent(page);
  for (const [index, path] of ['book/1/latency/#deeper', 'book/1/latency/', 'book/3/lamport-clocks/'].entries()) {
    await control(page, 'present-paste').fill(site.server.url + path);
    await control(page, 'present-paste-add').click();
    await page.waitForSelector(`[data-entry="${index + 1}"]`);
  }
  await control(page, 'present-add').click();
  await page.waitForSelector('[data-entry="4"]');
  await page.goto(`${await control(page, 'present-link').getAttribute('href')}/4`);
  await page.waitForSelector('.present-bar');

  const scene = page.frameLocator('.wall-scene iframe');
  for (const slide of [3, 2]) {
    await press(page, 'PageUp');
    await page.waitForSelector(`.present-place:text-is("${slide} of 4")`);
    await scene.locator('[data-through]').waitFor();
    await page.waitForSelector('.present-next:text-is("Next")');
    const back = scene.locator('[data-control="previous-step"]');
    let steps = 0;
    for (; await back.isEnabled(); steps++) {
      const before = await scene.locator('#front').innerText() + await scene.locator('#steps').textContent();
      await press(page, 'PageUp');
      await page.frame('netsplit-wall').waitForFunction(
        (before) => document.getElementById('front').innerText + document.getElementById('steps').textContent !== before, before);
    }
    assert.ok(steps > 0);
    await page.waitForSelector('.present-bar[data-step="hidden"]');
  }
  await press(page, 'PageUp');
  await page.waitForSelector('[data-lesson="time-until-visible"] [data-step="meaning"]');
  await press(page, 'PageUp');
  await page.waitForSelector('[data-lesson="time-until-visible"] .talk:not([data-step="meaning"])');
  assertClean(page);
  await closePage(page);
});

test('on a phone, the presenter’s buttons don’t cover a scene’s caption', async () => {
  const page = await openPage(site.browser, `${site.server.url}teach/`, { viewport: { width: 390, height: 844 } });
  await page.locator('.lesson-rows').getByRole('link', { name: 'Present', exact: true }).nth(2).click();
  const scene = await page.locator('.wall-scene').boundingBox();
  const buttons = await page.locator('.present-keys').boundingBox();
  assert.ok(scene.y + scene.height <= buttons.y, `the scene ends at ${scene.y + scene.height}, and the buttons begin at ${buttons.y}`);
  assertClean(page);
  await closePage(page);
});
