// A guided scene inside a scene's page: “Go deeper”, and a main part that plays on the lab's cluster.

import assert from 'node:assert/strict';

import { accessibilityProblems, assertClean, closePage, hurry, openPage, useSite } from '../support/harness.mjs';
import { centre, control, drag, run, settled } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: '' });
const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 390, height: 844 }, touch: true };

async function open(path, options = LAPTOP) {
  const page = await openPage(site.browser, site.url + path, options);
  await page.waitForSelector('#part-steps [data-step]');
  const part = page.frame('netsplit-part');
  await hurry(part, 200);
  return { page, part };
}

const steps = (page, words) => page.locator('#part-steps [data-step]', { hasText: words }).waitFor();
const button = (page, name) => page.locator('#part-steps').getByRole('button', { name });

/** Clicks the main button, or else the first one, and waits until the scene has reacted. */
async function advance(part) {
  const before = await part.innerHTML('.talk');
  const main = part.locator('.strip :is(.primary, .offer)');
  await ((await main.count()) ? main : part.locator('.strip .row button').first()).click();
  await part.waitForFunction((before) => document.querySelector('.talk').innerHTML !== before, before);
  await part.waitForSelector('.talk:not([data-state="watching"])');
  await settled(part);
}

async function finish(part) {
  while (!(await control(part, 'takeaway').count())) await advance(part);
}

const isInView = (page, selector) => page.locator(selector).evaluate((element) => element.getBoundingClientRect().bottom <= innerHeight + 1);

for (const [device, options] of sample('devices', [['a laptop', LAPTOP], ['a phone', PHONE]])) {
  test(`on ${device}, “Go deeper” ends with the takeaway, the tick, and a link to its run`, async () => {
    const { page, part } = await open('book/1/latency/#deeper', options);
    await steps(page, /^Go deeper: step 1 of \d+$/);
    assert.equal(await part.locator('.site-header, .top, .embed-foot').locator('visible=true').count(), 0);
    assert.ok(await isInView(page, '#part iframe'));
    // Another tab may have finished a scene meanwhile.
    await page.evaluate(() => localStorage.setItem('netsplit.played', 'elsewhere'));
    await finish(part);
    assert.equal(await part.getByText('More scenes').count(), 0);
    const [{ hash }, { height }] = [await run(part), await part.locator('.stage').boundingBox()];
    await control(part, 'takeaway').click();
    await steps(page, 'Done');
    await part.locator('.talk').waitFor({ state: 'hidden' });
    assert.equal((await part.locator('.stage').boundingBox()).height, height, 'the map keeps its size above the takeaway');
    assert.ok(await isInView(page, '.lesson-learned'));
    assert.deepEqual(await accessibilityProblems(page, '#end-card, #part-steps'), []);
    assert.match(await page.evaluate(() => localStorage.getItem('netsplit.played')), /^elsewhere \S+$/);
    assert.equal(await page.locator('.reminder.done').count(), 1);
    const predicted = await page.evaluate(() => Object.keys(JSON.parse(localStorage.getItem('netsplit.predictions'))));
    assert.deepEqual(predicted, [(await page.getAttribute('#part', 'data-deeper')).split('/').pop()]);
    await page.click('#open-in-lab');
    await page.waitForSelector(`.with-tools [data-run-hash="${hash}"]`);
    assertClean(page);
    await closePage(page);
  });
}

test('in “Break a cluster”, the reader buys, drags, cuts, keeps serving and heals, and finds the lab’s next button', async () => {
  const { page, part } = await open('book/1/break-a-cluster/');
  const says = (hasText) => part.locator('.talk:not([data-state="watching"]) .say', { hasText }).waitFor();
  await part.getByRole('button', { name: /^Buy.*Ada/ }).press('Enter');
  await part.locator('.scene-meter', { hasText: '96' }).waitFor();
  assert.equal(await part.locator('.node .chair.buyer-0').count(), 3);
  await advance(part);
  const [london, tokyo] = await Promise.all(['n1', 'n3'].map((name) => centre(part.locator(`[data-node="${name}"]`))));
  await drag(page, tokyo, { x: (london.x + 2 * tokyo.x) / 3, y: tokyo.y });
  await says('that trip is shorter');
  await advance(part);
  for (const link of ['n1-n3', 'n2-n3']) await part.press(`[data-link="${link}"]`, 'Enter');
  await says('No message');
  await advance(part);
  await part.getByRole('button', { name: 'Neither' }).click();
  await says('Right!');
  assert.deepEqual(await accessibilityProblems(part, '.scene-column'), []);
  await part.getByRole('button', { name: 'Keep serving' }).click();
  await says('a stale read');
  assert.equal(await part.locator('.value-tile.old .chair.free').count(), 1);
  await advance(part);
  await advance(part);
  await part.press('[data-link="n1-n3"]', 'Enter');
  await says('every rule has a price');
  await control(part, 'open-in-lab').click();
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(page.getByRole('button', { name: 'Keep reads fresh' })).toBeInViewport({ ratio: 1 });
  await page.goBack();
  await steps(page, 'Step 7 of 7');
  await page.goto(`${site.url}book/1/takeaways/`);
  assert.equal(await page.locator('.main-path .done[data-done="cut-link"], [data-predicted="cut-link"].right').count(), 2);
  assertClean(page);
  await closePage(page);
});

test('an embedded scene plays its part in a small frame, where “Previous step” and “Start over” restore the caption and the run', async () => {
  const { page, part } = await open('book/4/leader-election/?embed#deeper', { viewport: { width: 640, height: 480 } });
  assert.equal(await page.getByText('Open in Netsplit').isVisible(), true);
  assert.equal(await part.getByText('Open in Netsplit').count(), 0);
  await steps(page, /step 1 of/i);
  const state = async () => [await part.innerText('.say'), (await run(part)).hash, await page.innerText('#part-steps [data-step]')];
  const first = await state();
  let before;
  while (!(await control(part, 'takeaway').count())) {
    before = await state();
    await advance(part);
  }
  const last = await state();
  await button(page, 'Previous step').click();
  await steps(page, before[2]);
  await settled(part);
  assert.deepEqual(await state(), before);
  await advance(part);
  assert.deepEqual(await state(), last);
  await control(part, 'takeaway').click({ trial: true });
  await page.keyboard.press('PageDown');
  await steps(page, 'Done');
  assert.ok(await isInView(page, '#end-card'));
  await button(page, 'Start over').click();
  await steps(page, /step 1 of/i);
  await settled(part);
  assert.deepEqual(await state(), first);
  assert.equal(await page.isVisible('#end-card'), false);
  assertClean(page);
  await closePage(page);
});
