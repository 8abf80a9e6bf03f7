// The frame around a scene: steps, the end card, progress, and the reader's place.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control, settled } from '../support/lab.mjs';
import { advanceTo, drawn, finish, says, started } from '../support/scenes.mjs';
import { journey, test } from '../support/tiers.mjs';

const site = useSite({ page: '' });

const visit = (path, options) => openPage(site.browser, site.url + path, options);
const area = (page, name) => page.locator('.site-header').getByRole('link', { name, exact: true }).click();
const done = (page) => page.locator('[data-card].done').evaluateAll((cards) => cards.map((card) => card.dataset.term));
const step = (page, words) => page.locator('#steps [data-step]', { hasText: words }).waitFor();

journey('a scene counts its steps, goes back, and keeps its place across a reload and a visit to the glossary', async () => {
  const page = await visit('book/1/nines/');
  await step(page, 'Step 1 of 5');
  await page.getByRole('button', { name: 'Next step' }).click();
  await page.getByRole('button', { name: '18 or 19' }).click();
  await says(page, 'Not quite: it’s “3 or 4”');
  await page.reload();
  await says(page, 'Not quite: it’s “3 or 4”');
  await area(page, 'Glossary');
  await page.getByRole('heading', { name: 'Glossary' }).waitFor();
  await area(page, 'Chapters');
  await page.getByRole('link', { name: 'Continue: Nines' }).click();
  await says(page, 'Not quite: it’s “3 or 4”');
  await control(page, 'previous-step').click();
  await page.getByRole('button', { name: '9 or 10' }).waitFor();
  await page.keyboard.press('PageUp');
  await step(page, 'Step 1 of 5');
  assertClean(page);
  await closePage(page);
});

test('the end card explains the scene, leads to the glossary and back, and opens this run in the lab, where a request is answered without Play', async () => {
  const page = await visit('book/1/eventual-consistency/', { newcomer: true });
  await finish(page);
  await assertGood(page);
  await page.getByText('Why?').click();
  await page.locator('.why').getByRole('link', { name: 'last write wins' }).click();
  await page.waitForURL(`${site.url}glossary/last-write-wins/`);
  await page.goBack();
  await step(page, 'Done');
  await page.click('#open-in-lab');
  await page.waitForSelector('[data-node="Tokyo"]');
  assert.match(await page.getAttribute('[data-node="London"]', 'aria-label'), /seat 7 is Chie/);
  await page.waitForSelector('[data-client="Ada"][aria-label*="bought it"]');
  await settled(page);
  await page.waitForSelector('[aria-label="Chie: stale read. Why?"]');
  // That button covers the middle of her label.
  await page.click('[data-client="Chie"]', { position: { x: 20, y: 20 } });
  await page.locator('.menu').getByRole('button', { name: 'Look at seat' }).click();
  await page.waitForSelector('[data-client="Chie"][aria-label*="saw it"]');
  assertClean(page);
  await closePage(page);
});

test('only the end card earns a tick, which survives a reload and can be reset', async () => {
  const page = await visit('book/1/latency/');
  await started(page);
  await page.goto(`${site.url}book/1/`);
  assert.deepEqual(await done(page), []);
  await page.getByRole('link', { name: 'Continue: Latency' }).click();
  await finish(page);
  await page.goto(`${site.url}book/1/`);
  await page.reload();
  assert.deepEqual(await done(page), ['Latency']);
  assert.equal(await page.innerText('.main-path .tally span'), '1 of 9 done');
  assert.equal(await page.locator('.learned:visible').count(), 1);
  await page.goto(site.url);
  await page.getByRole('link', { name: 'Continue where you left off' }).click();
  await page.waitForURL(`${site.url}book/1/nines/`);
  // A finished scene starts over when it is opened again.
  await page.getByRole('link', { name: 'Previous scene Latency' }).click();
  await step(page, 'Step 1');
  await page.goto(`${site.url}book/`);
  page.once('dialog', (dialog) => dialog.accept());
  await control(page, 'reset-progress').click();
  await page.getByRole('link', { name: 'Start: Horizontal scaling' }).waitFor();
  assert.deepEqual(await done(page), []);
  assertClean(page);
  await closePage(page);
});

test('ticks from both earlier storage formats carry over, and “Continue” skips them', async () => {
  const page = await visit('book/1/');
  await page.evaluate(() => {
    localStorage.setItem('netsplit.played', 'start town year shoes leader');
    localStorage.setItem('netsplit.progress', 'light-floor floor done;batching one begun');
  });
  await page.reload();
  assert.deepEqual(await done(page), ['Horizontal scaling', 'Minimum latency', 'Nines', 'Trade-offs']);
  assert.equal(await page.evaluate(() => localStorage.getItem('netsplit.played')), 'start town year shoes leader light-floor');
  await page.getByRole('link', { name: 'Continue: Latency' }).click();
  await page.waitForURL(`${site.url}book/1/latency/`);
  await finish(page);
  await page.goto(`${site.url}book/1/`);
  await page.getByRole('link', { name: 'Continue: Partial failure' }).waitFor();
  await page.goto(`${site.url}book/4/`);
  assert.deepEqual(await done(page), ['Leader election', 'Isolated leader']);
  assertClean(page);
  await closePage(page);
});

test('on a small phone, a section’s introduction follows the takeaway, and a finished scene offers its takeaway and “Go deeper”', async () => {
  const page = await visit('book/1/horizontal-scaling/', { viewport: { width: 360, height: 640 } });
  const isInView = (part) => page.locator(part).evaluate((element) => element.checkVisibility() && element.getBoundingClientRect().bottom <= innerHeight + 1);
  await started(page);
  assert.ok(await isInView('.strip'));
  assert.equal(await page.isVisible('.introduction'), false);
  await finish(page);
  assert.match(await page.innerText('#end-card .introduction'), /^Why distribute/);

  await page.evaluate(() => { location.hash = 'deeper'; });
  await page.waitForURL(/\/deeper\/$/);
  await finish(page);
  for (const part of ['.slider-stage', '.lesson-learned', '.onward:visible']) assert.ok(await isInView(part), part);
  await page.getByRole('link', { name: 'Previous scene' }).click();
  await page.waitForURL(/scaling\/$/);
  await started(page);
  assert.match(await page.locator('.reminder:visible').innerText(), /Upgrade one server/);
  await page.getByRole('link', { name: 'Go deeper', exact: true }).click();
  await page.waitForURL(/\/deeper\/$/);
  assertClean(page);
  await closePage(page);
});

test('the seat plan is split by keyboard and copied by touch, and keeps its size', async () => {
  const page = await visit('book/1/sharding-and-replication/', { viewport: { width: 390, height: 844 }, touch: true });
  const height = async () => (await page.locator('#front .stage').boundingBox()).height;
  await started(page);
  const first = await height();
  for (const row of [3, 2]) await page.getByRole('button', { name: `Move row ${row}` }).press('Enter');
  await says(page, 'is called a shard');
  await advanceTo(page, 'Copy each row');
  for (const row of [1, 2, 3]) await page.getByRole('button', { name: `Copy row ${row}` }).tap();
  await says(page, 'Every row is now in two shops');
  await finish(page, async () => assert.equal(await height(), first));
  assert.equal(await height(), first);
  assertClean(page);
  await closePage(page);
});

test('a scene works without storage', async () => {
  const refuse = () => ['localStorage', 'sessionStorage'].forEach((name) => Object.defineProperty(window, name, { get() { throw new Error('off'); } }));
  const page = await visit('book/1/latency/', { prepare: (page) => page.addInitScript(refuse) });
  await finish(page);
  assertClean(page);
  await closePage(page);
});

test('single-key shortcuts can be turned off, and the keys that blank a presentation do nothing', async () => {
  const page = await visit('book/1/nines/');
  await page.getByLabel('Single-key shortcuts').uncheck();
  await page.goto(`${site.url}book/1/latency/`);
  await started(page);
  const question = await page.innerText('.say');
  await page.keyboard.press('1');
  await drawn(page);
  assert.equal(await page.innerText('.say'), question);
  await page.evaluate(() => localStorage.setItem('netsplit.shortcuts', 'on'));
  for (const key of ['b', '.', 'B']) await page.keyboard.press(key);
  await drawn(page);
  await page.getByRole('button', { name: 'About 50' }).click({ trial: true });
  await page.keyboard.press('1');
  await page.waitForFunction((question) => document.querySelector('.say').innerText !== question, question);
  await closePage(page);
});

test('a tap that comes just too late for “Skip ahead” doesn’t skip the verdict', async () => {
  const page = await visit('book/1/latency/', { reducedMotion: 'no-preference' });
  await started(page);
  await page.getByRole('button', { name: 'About 50' }).click();
  await control(page, 'skip').evaluate((button) => new Promise((done) => {
    // The page taps by itself, because a test on a busy machine could be seconds late.
    new MutationObserver((_, observer) => {
      observer.disconnect();
      const { x, y, width, height } = document.querySelector('.strip .main').getBoundingClientRect();
      done(document.elementFromPoint(x + width / 2, y + height / 2).click());
    }).observe(button, { attributeFilter: ['data-control'] });
    button.click();
  }));
  await drawn(page);
  assert.match(await page.innerText('#steps [data-step]'), /Step 1 of/);
  await page.click('.strip .main');
  await step(page, 'Step 2 of');
  await closePage(page);
});

test('on a phone, the link to the next scene doesn’t cover the takeaway', async () => {
  const page = await visit('book/1/horizontal-scaling/', { viewport: { width: 390, height: 844 } });
  await finish(page);
  const [text, link] = await Promise.all(['.real-life', '.onward:visible'].map((part) => page.locator(part).boundingBox()));
  assert.ok(text.y + text.height <= link.y && link.y + link.height <= 844, JSON.stringify({ text, link }));
  await closePage(page);
});
