// Dragging in scenes, and the end of a section and of a chapter.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { OWN_SCENES, advanceTo, finish, says, started } from '../support/scenes.mjs';

const site = useSite({ page: 'book/' });
const PHONE = { viewport: { width: 390, height: 844 }, touch: true };

async function predict(page, scene, answer) {
  await page.goto(`${site.url}1/${scene}/`);
  await started(page);
  await page.getByRole('button', { name: answer }).click();
  await finish(page);
}

/** Drags a finger from the middle of an element. */
async function drag(page, selector, [right, down]) {
  const { x, y, width, height } = await page.locator(selector).first().boundingBox();
  const session = await page.context().newCDPSession(page);
  const finger = (type, share) => session.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x: x + width / 2 + right * share, y: y + height / 2 + down * share }] });
  await finger('touchStart', 0);
  for (let step = 1; step <= 8; step += 1) await finger('touchMove', step / 8);
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

test('dragging the timeout’s flag trades false alarms for a slower detection, and so do its buttons', async () => {
  const page = await openPage(site.browser, `${site.url}1/timeouts/`, PHONE);
  await advanceTo(page, 'Drag the flag');
  const alarms = () => page.locator('.stage .late').count();
  const before = await alarms();
  await drag(page, '.grab', [100, 0]);
  await page.getByText('Crash noticed after 4 s').waitFor();
  assert.ok((await alarms()) < before);
  await page.getByRole('button', { name: 'Shorter' }).click();
  await page.getByText('Timeout: 3.5 s').waitFor();
  assertClean(page);
  await closePage(page);
});

test('the ends of a cable can be dragged', async () => {
  const page = await openPage(site.browser, `${site.url}5/crdts/`, PHONE);
  await advanceTo(page, 'Drag the ends');
  await drag(page, '.grab', [0, 40]);
  await says(page, 'both keep the higher count');
  assertClean(page);
  await closePage(page);
});

test('a section’s last scene lists the takeaways that the reader has earned', async () => {
  const page = await openPage(site.browser, `${site.url}1/geographic-scalability/`, { prepare() {} });
  await finish(page);
  assert.match(await page.innerText('.real-life'), /^This is geographic scalability\. It’s why/);
  await page.getByText('More on this topic').click();
  const [first, second] = await page.locator('.recap li').allInnerTexts();
  assert.equal(first, 'Size scalability Not played yet');
  assert.match(second, /^Geographic scalability A nearby replica makes reads fast/);
  await closePage(page);
});

test('a prediction from an earlier version still counts, but isn’t shown against another question', async () => {
  const page = await openPage(site.browser, `${site.url}1/takeaways/`, { prepare() {} });
  await page.evaluate(() => localStorage.setItem('netsplit.predictions', JSON.stringify({
    town: { answer: 'Small ones', isRight: true },
    promises: { answer: 'Two', isRight: false, rightAnswer: 'Three' },
    'byzantine-failure': { answer: 'Five', isRight: true, rightAnswer: 'Five' },
    evening: { answer: 'No', isRight: true, rightAnswer: 'No' },
  })));
  await page.reload();
  await page.getByText('You made 4 predictions, and got 3 right.').waitFor();
  const shown = await page.locator('.your-answer:visible').allInnerTexts();
  assert.match(shown.pop(), /^Mumbai and Tokyo .* You said “No”, which was right\.$/);
  assert.deepEqual(shown, ['right', 'wrong', 'right'].map((result) => `Your prediction in an earlier version of this scene was ${result}.`));
  await closePage(page);
});

for (const [moment, reducedMotion] of [['after', 'reduce'], ['before', 'no-preference']]) {
  test(`a second try doesn’t count if the reader went back ${moment} the verdict`, async () => {
    const page = await openPage(site.browser, `${site.url}1/latency/`, { prepare() {}, reducedMotion });
    await started(page);
    await page.getByRole('button', { name: 'Under 1' }).click();
    await says(page, moment === 'after' ? 'Not quite' : 'Watch the news');
    await control(page, 'previous-step').click();
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.getByRole('button', { name: 'About 50' }).click();
    await says(page, 'still showed');
    const stored = await page.evaluate(() => JSON.parse(localStorage.getItem('netsplit.predictions')));
    assert.deepEqual(stored, { news: { answer: 'Under 1', isRight: false, rightAnswer: 'About 50' } });
    await closePage(page);
  });
}

test('a scene’s second prediction counts too', async () => {
  const page = await openPage(site.browser, `${site.url}1/sharding-and-replication/`, { prepare() {} });
  for (const question of ['Who can still buy one?', 'Who can buy now?']) {
    await advanceTo(page, question);
    await page.getByRole('button', { name: 'Ada and Chie' }).click();
  }
  await says(page, 'Cairo is down again');
  await page.goto(`${site.url}1/takeaways/`);
  assert.match(await page.innerText('p[data-score]'), /^You made 2 predictions, and got 1 right\./);
  assert.deepEqual(await page.locator('.your-answer:visible b').allInnerTexts(),
    ['You said “Ada and Chie”, which was right.', 'You said “Ada and Chie”, which was wrong. The answer is “Everyone”.']);
  await closePage(page);
});

test('the chapter ends with the reader’s first predictions, a sheet to print, a share button and chapter 2', async () => {
  const page = await openPage(site.browser, `${site.url}1/`, { prepare() {} });
  const cards = await page.locator('[data-card]').count();
  await predict(page, 'batching', '64 writes');
  await predict(page, 'latency', 'About 50');
  await predict(page, 'batching', '8 writes');
  await page.goto(`${site.url}1/trade-offs/`);
  await finish(page);
  // An added scene may come after this one.
  if (OWN_SCENES.length > 0) await page.goto(`${site.url}1/takeaways/`);
  else await page.getByRole('link', { name: 'See your results' }).click();
  await page.getByText(/You made 2 predictions, and got 1 right\..* Only first tries count\./).waitFor();
  assert.deepEqual(await page.locator('.your-answer:visible b').allInnerTexts(), ['You said “About 50”, which was right.', 'You said “64 writes”, which was wrong. The answer is “8 writes”.']);
  await assertGood(page);
  await page.getByText('Share your result').click();
  await page.getByText('Copied').waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^I got 1 of 2 predictions right in chapter 1 .* http:.*\/book\/1\/$/);
  assert.equal(await page.locator('.takeaways li').count(), cards);
  const sheets = (await page.pdf({ format: 'A4' })).toString('latin1').match(/\/Type\s*\/Page\b/g).length;
  if (OWN_SCENES.length === 0) assert.equal(sheets, 1);
  await page.getByRole('link', { name: 'Next: chapter 2' }).click();
  await page.waitForURL(`${site.url}2/`);
  await page.goto(site.url);
  page.once('dialog', (dialog) => dialog.accept());
  await control(page, 'reset-progress').click();
  await page.goto(`${site.url}1/takeaways/`);
  await page.getByText('Finish a scene, and your prediction will appear here.').waitFor();
  assertClean(page);
  await closePage(page);
});
