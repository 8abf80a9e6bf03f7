// Three demonstrations, from an empty page to the outcome on a wall: five presses to prepare, and a clicker to give.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { accessibilityProblems, assertClean, closePage, hurry, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, openPresent, settled } from '../support/lab.mjs';

const site = useSite();

async function prepare(week) {
  const page = await openPage(site.browser, site.url, { newcomer: true, viewport: { width: 1920, height: 1080 } });
  await waitForApp(page);
  for (const name of ['more', 'present', 'course']) await control(page, name).click();
  await page.locator(`.lesson-rows li:has(b:text-is("${week}"))`).getByRole('link', { name: 'Present' }).click();
  return page;
}

/** Words that the back row can't read, or that lie beyond the wall's edge. */
const illegible = (page) => page.evaluate(() => [...document.querySelectorAll('#app *, #front *')].filter((part) => {
  const hasWords = [...part.childNodes].some((child) => child instanceof Text && child.data.trim());
  if (!hasWords || !part.checkVisibility() || part.closest('.unseen, .sd-events')) return false;
  const size = Number.parseFloat(getComputedStyle(part).fontSize) * (part instanceof SVGGraphicsElement ? Math.hypot(part.getScreenCTM().a, part.getScreenCTM().b) : 1);
  return size < 23.9 || part.getBoundingClientRect().bottom > innerHeight;
}).map((part) => part.textContent));

/** Asks, and goes through the stops until a ticket has won. */
async function give(page) {
  await hurry(page, 6);
  await page.waitForSelector('[data-step="hidden"]');
  await page.keyboard.press('PageDown');
  await page.waitForSelector('[data-step="asked"] .present-next:not([aria-disabled])');
  assert.equal(await page.locator('[data-right], [data-lost], .doomed, .leaderless, [data-notice]').count(), 0);
  while ((await page.locator('[data-right]').count()) === 0) {
    await page.keyboard.press('PageDown');
    await settled(page);
    await page.waitForSelector('#stage[data-playing="false"]', { state: 'attached' });
    await settled(page);
    assert.deepEqual(await illegible(page), []);
  }
  assertClean(page);
  return page.locator('[data-right="true"] span').innerText();
}

/** Presses Page Down until the slide with this number is shown. */
async function pageTo(page, place) {
  while (!(await page.locator('.present-place').innerText()).startsWith(place)) {
    await page.keyboard.press('PageDown');
    await settled(page);
  }
}

test('Raft on the meters, a scene, logs and votes before and after, and a reload that gives nothing away', async () => {
  const page = await prepare('Consensus');
  assert.match(await page.locator('.wall-given').innerText(), /timeouts start at 550\sms/);
  assert.match(await give(page), /Virginia and London/);
  assert.equal(await page.locator('.wall-meters [data-flag="Question"], .wall-meters [data-flag="Isolate Tokyo"]').count(), 2);
  await pageTo(page, '2');
  await page.frameLocator('.wall-scene iframe').locator('.sd').first().waitFor();
  await hurry(page.frame('netsplit-wall'), 30);
  await pageTo(page, '3');
  await page.waitForSelector('.wall-view .entries');
  const uncommitted = (part) => page.locator(`${part} .entry:not(.committed)`);
  assert.equal(await uncommitted('.wall-view').count(), 6);
  assert.match(await page.locator('.wall-view').innerText(), /A no-op is/);
  assert.match(await give(page), /deleted/);
  assert.deepEqual([await uncommitted('[data-when="before"]').count(), await uncommitted('[data-when="after"]').count()], [6, 0]);
  await page.keyboard.press('3');
  await page.waitForSelector('[data-ticket="3"] rect[width="100%"]');
  assert.deepEqual(await accessibilityProblems(page), []);
  await page.reload();
  await page.waitForSelector('[data-step="hidden"]');
  await uncommitted('.wall-view').nth(5).waitFor();
  assert.equal(await page.locator('[data-when]').count(), 0);
  await give(page);
  await page.keyboard.press('PageDown');
  await page.waitForSelector('.wall-view .timer');
  assert.equal(await page.locator('.wall-view .timer rect').count(), 4);
  assert.match(await give(page), /None/);
  await closePage(page);
});

test('asynchronous against synchronous: two diagrams with the question marked, and the map before and after', async () => {
  const page = await prepare('Replication');
  await give(page);
  const [a, b] = await page.locator('.wall-slide-diagrams .sd').allTextContents();
  assert.deepEqual([a, b].map((words) => [words.includes('Question'), words.includes('timed out')]), [[true, false], [true, true]]);
  await page.keyboard.press('PageDown');
  await give(page);
  await control(page, 'present-view').click();
  await page.waitForSelector('.wall-map-before [data-node="n3"]');
  await closePage(page);
});

test('ring against modulo: the keys that moved are drawn and counted', async () => {
  const page = await prepare('Partitioning');
  assert.match(await give(page), /^One/);
  await pageTo(page, '2');
  await give(page);
  const [ring, modulo] = (await page.locator('.wall-moved').allInnerTexts()).map((words) => Number.parseInt(words));
  assert.ok(ring > 0 && modulo > 2 * ring, `${ring} and ${modulo}`);
  assert.equal(await page.locator('.wall-view .key-dot.arrived').count(), ring + modulo);
  assert.equal(await page.locator('.wall-view [data-ring]').count(), 1);
  await closePage(page);
});

test('the clicker leads through a scene and a guided run to a term, also after a reload', async () => {
  const page = await openPage(site.browser, site.url, { viewport: { width: 1920, height: 1080 } });
  await openPresent(page);
  for (const address of ['#/scene/news', '#/chapter/1/a-year-in-a-minute', '#/term/raft']) {
    await control(page, 'present-offers').selectOption(address);
    await control(page, 'present-offer-add').click();
  }
  await page.keyboard.press('F5');
  const scene = page.frameLocator('.wall-scene iframe');
  // The keys work wherever the focus is.
  await scene.locator('.stage:not(.wide, .tall)').click({ position: { x: 1, y: 1 } });
  await hurry(page.frame('netsplit-wall'), 30);
  await pageTo(page, '2');
  await page.reload();
  await page.waitForSelector('[data-lesson="a-year-in-a-minute"] [data-step]');
  await settled(page);
  assert.deepEqual(await illegible(page), []);
  await pageTo(page, '3');
  assert.match(await page.locator('.present-question').innerText(), /elected leader/);
  assertClean(page);
  await closePage(page);
});

test('the smallest drawings of the theatre have large letters on the wall, and a bouncing clicker skips no bet', async () => {
  const page = await openPage(site.browser, site.url, { viewport: { width: 1920, height: 1080 } });
  await openPresent(page);
  const scenes = ['news', 'doors', 'patience'];
  for (const scene of scenes) {
    await control(page, 'present-offers').selectOption(`#/scene/${scene}`);
    await control(page, 'present-offer-add').click();
  }
  await page.keyboard.press('F5');
  for (const scene of scenes) {
    await page.frameLocator(`iframe[src$="${scene}"]`).locator('.stage:not(.wide, .tall)').waitFor();
    const theatre = page.frame('netsplit-wall');
    await hurry(theatre, 30);
    if (scene === 'news') {
      const answers = theatre.locator('.row button:not(.main)');
      await answers.first().waitFor();
      // Any key counts as the press that led here.
      await page.evaluate(() => ['Shift', 'PageDown'].forEach((key) => frames[0].postMessage(key, '*')));
      await settled(page);
      assert.equal(await answers.count(), 3);
    }
    for (;;) {
      await theatre.waitForSelector('[data-through], .row button:not([data-control=skip]), .stage [role=button]', { state: 'attached' });
      assert.deepEqual(await illegible(theatre), [], scene);
      if (await theatre.locator('[data-through]').count()) break;
      // Past the lab, where one press too many would lead to the next scene.
      await theatre.locator('body').dispatchEvent('keydown', { key: 'PageDown' });
    }
    while (scene !== scenes.at(-1) && (await page.locator(`iframe[src$="${scene}"]`).count())) {
      await page.keyboard.press('PageDown');
      await settled(page);
    }
  }
  assertClean(page);
  await closePage(page);
});

/** Presents pasted addresses. */
async function presentPasted(...paths) {
  const page = await openPage(site.browser, site.url, { viewport: { width: 1280, height: 720 } });
  await openPresent(page);
  for (const [place, path] of paths.entries()) {
    await control(page, 'present-paste').fill(site.server.url + path);
    await control(page, 'present-paste-add').click();
    await page.waitForSelector(`[data-entry="${place + 1}"]`);
  }
  await control(page, 'present-list').click();
  return page;
}

test('the pasted address of a scene presents, and Page Up goes back one step and then one slide', async () => {
  const page = await presentPasted('lab/#/chapter/1/leader', 'book/1/latency/');
  const talk = page.locator('[data-lesson="leader"] .talk');
  await talk.waitFor();
  await hurry(page, 20);
  while (!(await page.locator('.present-place').innerText()).startsWith('2')) {
    await page.keyboard.press('PageDown');
    await settled(page);
  }
  const scene = page.frameLocator('.wall-scene iframe');
  const back = scene.locator('[data-control="previous-step"]');
  await back.waitFor({ state: 'attached' });
  assert.equal(await scene.locator('.site-header').isVisible(), false);
  await hurry(page.frame('netsplit-wall'), 30);
  // A press immediately after a question counts as the clicker bouncing, but a number doesn't.
  await page.keyboard.press('1');
  await back.and(scene.locator(':enabled')).waitFor({ state: 'attached' });
  await settled(page);
  await page.keyboard.press('PageUp');
  await back.and(scene.locator(':disabled')).waitFor({ state: 'attached' });
  await page.waitForSelector('.present-bar[data-step="hidden"]');
  await page.keyboard.press('PageUp');
  await talk.waitFor();
  assert.match(await page.locator('.present-place').innerText(), /^1/);
  assertClean(page);
  await closePage(page);
});

test('a slide keeps its followed request and its question, and its map has as much room as in the lab', async () => {
  const page = await openPage(site.browser, `${site.url}#/example/six-shards`, { newcomer: true, viewport: { width: 1280, height: 720 } });
  await waitForApp(page);
  await control(page, 'follow').click();
  await page.waitForSelector('.follow-arrows [data-hop]', { state: 'attached' });
  const request = () => page.locator('.waterfall h2').innerText();
  const room = () => page.locator('#stage .layer.sites').evaluate((map) => map.getAttribute('viewBox').split(' ').map(Number));
  const [followed, inLab] = [await request(), await room()];
  await openPresent(page);
  await control(page, 'present-add').click();
  await control(page, 'entry-question').fill('Which nodes take part?');
  await control(page, 'present-list').click();
  await page.keyboard.press('PageDown');
  await page.waitForSelector('[data-step="asked"]');
  assert.equal(await page.locator('.follow-arrows, .waterfall').count(), 0);
  await page.keyboard.press('PageDown');
  await page.waitForSelector('.follow-arrows [data-hop]', { state: 'attached' });
  await settled(page);
  assert.deepEqual([await request(), await page.locator('.present-question').innerText()], [followed, 'Which nodes take part?']);
  const onSlide = await room();
  assert.ok(onSlide.every((length, index) => length >= 0.95 * inLab[index]), `${onSlide} against ${inLab}`);
  assert.equal(await control(page, 'play').isVisible(), false);
  await control(page, 'present-controls').click();
  await control(page, 'play').waitFor();
  assertClean(page);
  await closePage(page);
});

test('a ticket fills the phone', async () => {
  const page = await openPage(site.browser, `${site.server.url}ticket.html`, { viewport: { width: 390, height: 844 }, touch: true });
  await page.getByRole('link', { name: '2' }).tap();
  await page.waitForSelector('#two');
  assert.deepEqual(await page.locator('#two').boundingBox(), { x: 0, y: 0, width: 390, height: 844 });
  await closePage(page);
});
