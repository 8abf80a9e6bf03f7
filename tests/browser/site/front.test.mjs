// The front door, as somebody meets it who has never heard of it: by mouse, by finger, by keyboard, on every screen.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { assertClean, assertGood, closePage, hurry, openPage, useSite } from '../support/harness.mjs';

const site = useSite({ page: '' });

const folder = new URL('../../../static/scenes/', import.meta.url);
const playsInTheLab = (file) => /^stage\s*=\s*["']cluster["']/m.test(readFileSync(new URL(file, folder), 'utf8'));
const scenes = readdirSync(folder)
  .filter((file) => file.endsWith('.toml') && !playsInTheLab(file))
  .map((file) => file.replace(/^\d+-|\.toml$/g, ''));

const SCREENS = { desk: [1280, 720], phone: [390, 844], small: [360, 640], side: [667, 375], wall: [1920, 1080] };

const says = (page, words) => page.waitForFunction((words) => document.querySelector('p.say')?.innerText.replaceAll('\n', ' ').includes(words), words);
const alive = (page) => page.waitForSelector('.stage:not(.wide, .tall) .handle');
const promised = 'Both were promised the same seat.';

/** How many things of the scene can be pressed, what is wider or higher than the screen, and how many words there are. */
const measure = (page) =>
  page.evaluate(() => ({
    controls: document.querySelectorAll('.strip button, .stage [role=button]').length,
    scrolls: document.scrollingElement.scrollHeight > innerHeight || document.scrollingElement.scrollWidth > innerWidth,
    outside: [...document.querySelectorAll('.say, .card, .strip button')]
      .filter((part) => {
        const { top, bottom, left, right } = part.getBoundingClientRect();
        return top < 0 || left < 0 || bottom > innerHeight + 1 || right > innerWidth + 1;
      })
      .map((part) => part.textContent),
  }));

/** A picture later: what another size changes is drawn. */
const settled = (page) => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

test('a click cuts the cable, both are promised the seat, and a question leads on', async () => {
  const page = await openPage(site.browser, site.url, { reducedMotion: 'no-preference' });
  await alive(page);
  const { x, y, width, height } = await page.locator('.scissors').boundingBox();
  await page.mouse.click(x + width / 2, y + height - 20);
  await says(page, promised);
  assert.equal(await page.locator('.comes .seat').count(), 2);
  await page.click('.strip button.main');
  await says(page, 'Two seats left');
  assert.match(page.url(), /#\/scene\/doors$/);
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
  await says(page, promised);
  await closePage(page);

  const other = await openPage(site.browser, site.url);
  await alive(other);
  await other.keyboard.press('Enter');
  await says(other, promised);
  await other.keyboard.press('PageDown'); // a clicker's key
  await says(other, 'Two seats left');
  await closePage(other);
});

test('the cable of the first picture can be cut before the program has loaded', async () => {
  const page = await openPage(site.browser, site.url, {
    prepare: (page) => page.route('**/*.wasm', (route) => page.waitForSelector('[data-cut]').then(() => route.continue())),
  });
  const { x, y, width, height } = await page.locator('.wide .scissors').boundingBox();
  await page.mouse.click(x + width / 2, y + height - 20);
  await says(page, promised);
  await closePage(page);
});

test('a link to a scene shows nothing of the start page first', async () => {
  let seen;
  const look = async (page, route) => {
    await page.waitForSelector('#front .strip', { state: 'attached' });
    seen ??= await page.locator('.stage:visible, .say:visible').count();
    await route.continue();
  };
  const page = await openPage(site.browser, `${site.url}#/scene/doors`, { prepare: (page) => page.route('**/*.wasm', (route) => look(page, route)) });
  await says(page, 'Two seats left');
  assert.equal(seen, 0);
  await closePage(page);
});

test('a returning visitor finds what was played, and the menu leads everywhere', async () => {
  const page = await openPage(site.browser, site.url);
  await alive(page);
  await page.keyboard.press('Enter');
  await says(page, promised);
  await page.evaluate(() => localStorage.setItem('netsplit.played', 'start doors'));
  await page.goto('about:blank');
  await page.goto(site.url);
  await page.click('text=Go on: Which window');
  await says(page, 'the other two windows');
  await page.click('.menu');
  assert.equal(await page.locator('.top nav a[href^="#/scene/"]').count(), scenes.length - 1);
  assert.match(await page.innerText('.top nav'), /can refuse, risk mistakes/);
  assert.equal(await page.getAttribute('.top nav [aria-current]', 'href'), '#/scene/news');
  await page.keyboard.press('Escape');
  await page.waitForSelector('.top nav', { state: 'detached' });
  await page.click('.lab');
  await page.waitForSelector('[data-run-hash]');
  assertClean(page);
  await closePage(page);
});

test('a word of the explanation leads to the index, and back to the scene as it was', async () => {
  const page = await openPage(site.browser, `${site.url}theatre.html#/scene/moment`);
  await page.click('text=Both');
  await page.click('text=And when the news arrives?');
  await page.click('text=Why?');
  await page.click('.why >> text=last write wins');
  await page.waitForSelector('.terms article h1:has-text("last write wins")');
  await page.goBack();
  await page.waitForSelector('.why');
  await page.click('.why >> text=Open this very run in the lab');
  // The same shops, people and seat, and the seat is whose it was.
  await page.waitForSelector('[data-node="Tokyo"]');
  assert.deepEqual(await page.locator('[data-client]').evaluateAll((all) => all.map((one) => one.dataset.client)), ['Ada', 'Chie']);
  assert.match(await page.getAttribute('[data-node="London"]', 'aria-label'), /seat 7 is Chie/);
  assertClean(page);
  await closePage(page);
});

test('the lab is fetched in the quiet after a scene has begun, and not before', async () => {
  const asked = [];
  const page = await openPage(site.browser, site.url, {
    prepare: async (page) => {
      page.on('request', (request) => asked.push(new URL(request.url()).pathname));
      await page.clock.install();
    },
  });
  await page.waitForLoadState('networkidle');
  assert.ok(!asked.some((path) => path.includes('netsplit-lab-page')));
  await page.mouse.click(5, 300);
  await page.clock.runFor(16_000);
  await page.waitForRequest((request) => request.url().includes('netsplit-lab-page_bg.wasm'));
  await closePage(page);
});

test('addresses that people have open what they opened', async () => {
  for (const [address, there] of [['#/lab', '[data-run-hash]'], ['#/chapter/1/light-floor', '[data-lesson]'], ['#/history', 'main']]) {
    const page = await openPage(site.browser, site.url);
    await alive(page);
    await page.evaluate((address) => (location.hash = address), address);
    await page.waitForURL((url) => url.pathname.endsWith('lab.html') && url.hash.startsWith(address));
    await page.waitForSelector(there);
    await closePage(page);
  }
});

// What can be pressed is, three times. Until there is something, the scene is hurried; it is looked at in its own time.
test('every scene fits every screen, and everybody can use it', { concurrency: 3 }, async (t) => {
  const tests = scenes.map((scene) =>
    t.test(scene, async () => {
      const page = await openPage(site.browser, `${site.url}#/scene/${scene}`);
      await page.waitForSelector('.stage:not(.wide, .tall)');
      for (let step = 0; step < 3; step++) {
        const next = page.locator('.strip .row button, .stage [role=button]').last();
        await hurry(page, 6);
        await next.waitFor();
        await hurry(page, 1);
        for (const [screen, [width, height]] of Object.entries(SCREENS)) {
          await page.setViewportSize({ width, height });
          await settled(page);
          const found = await measure(page);
          assert.ok(found.controls <= 4, `${screen}: ${found.controls} things to press`);
          assert.deepEqual([found.scrolls, found.outside], [false, []], `${screen}, step ${step + 1}`);
          if (screen === 'phone') await assertGood(page);
        }
        await next.click({ force: true });
        if (!page.url().endsWith(scene)) break;
      }
      assertClean(page);
      await closePage(page);
    }),
  );
  await Promise.all(tests);
});
