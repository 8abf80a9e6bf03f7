// The lab as a first visitor meets it: the sentence, the map and three meters, with the rest one click away.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { accessibilityProblems, assertClean, closePage, openPage, overlappingTexts, useSite, waitForApp } from '../support/harness.mjs';
import { control, play } from '../support/lab.mjs';

const site = useSite();

async function open(options = {}) {
  const page = await openPage(site.browser, `${site.url}#/lab`, { newcomer: true, ...options });
  await waitForApp(page);
  await play(page, true);
  await latency(page).waitFor();
  return page;
}

const latency = (page) => page.locator('[data-meter="latency"] .meter-now [data-value]');

test('a first visitor meets the sentence, the map, three meters, and at most eighteen things to press', async () => {
  const page = await open();
  assert.equal(await page.locator('.headline .choose').count(), 4);
  assert.equal(await page.locator('[data-meter]').count(), 3);
  const pressed = await page.locator('a[href], button, select, input, summary, [tabindex="0"]').evaluateAll((elements) =>
    elements.filter((element) => element.checkVisibility()).map((element) => element.dataset.control ?? element.id));
  assert.ok(pressed.length <= 18, `${pressed.length} things: ${pressed.join(', ')}`);
  await play(page, false);
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(await overlappingTexts(page), []);
  assertClean(page);
  await closePage(page);
});

test('every panel and view is one press away, says what it is for, and closes again', async () => {
  const page = await open();
  await play(page, false);
  await control(page, 'look-closer').locator('summary').click();
  const tools = page.locator('.closer-look li button');
  const names = await tools.evaluateAll((buttons) => buttons.map((button) => button.dataset.control));
  assert.ok(names.length >= 11, names.join(', '));
  for (const words of await tools.locator('span').allTextContents()) assert.match(words, /^[A-Z“].{15,}[.?]$/);
  for (const name of names.filter((name) => name !== 'open-steps')) {
    if (!(await control(page, name).isVisible())) await control(page, 'look-closer').locator('summary').click();
    const title = await control(page, name).locator('b').textContent();
    await control(page, name).click();
    const opened = page.locator('.panels .opened, .dock-row').filter({ hasText: title });
    await opened.locator('[data-control$="-close"]').click();
    await opened.waitFor({ state: 'detached' });
  }
  await control(page, 'look-closer').locator('summary').click();
  await control(page, 'panel-setup').click();
  await page.locator('.panels .opened').waitFor();
  assert.deepEqual(await accessibilityProblems(page, '.panels'), []);
  assertClean(page);
  await closePage(page);
});

test('all tools can be shown, stay after a reload, and can be hidden again', async () => {
  const page = await open();
  await control(page, 'look-closer').locator('summary').click();
  await control(page, 'tools').click();
  await control(page, 'dock-events').waitFor();
  await page.reload();
  await control(page, 'dock-events').waitFor();
  await control(page, 'tools').click();
  await page.locator('.headline').waitFor();
  await closePage(page);
});

test('a class that has guessed is shown the same meters', async () => {
  const page = await open();
  await control(page, 'more').click();
  await control(page, 'present').click();
  await page.locator('.present-panel').getByText('Present this run').click();
  await page.locator('.present-bar').waitFor();
  assert.equal(await latency(page).isVisible(), false);
  await page.keyboard.press('PageDown');
  await latency(page).waitFor();
  assertClean(page);
  await closePage(page);
});

for (const [name, width, height, touch] of [
  ['a phone on its side', 844, 390, true], ['a laptop at 200 %', 640, 360, false], ['a board of 4K', 3840, 2160, false],
]) {
  test(`${name} shows the whole stage and the bar, and nothing covers anything`, async () => {
    const page = await open({ viewport: { width, height }, touch });
    await play(page, false);
    for (const part of ['[data-node]', '[data-client]', '[data-control="play"]', '[data-control="time"]']) {
      for (const box of await page.locator(part).evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()))) {
        assert.ok(box.left >= 0 && box.top >= 0 && box.right <= width && box.bottom <= height, `${part}: ${JSON.stringify(box)}`);
      }
    }
    assert.deepEqual(await overlappingTexts(page), []);
    await closePage(page);
  });
}

test('a phone and a page enlarged four times scroll one way only', async () => {
  for (const viewport of [{ width: 390, height: 844 }, { width: 320, height: 180 }]) {
    const page = await open({ viewport, touch: true });
    await play(page, false);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), viewport.width);
    await control(page, 'look-closer').locator('summary').click();
    await control(page, 'panel-setup').click();
    await page.locator('.panels .opened').waitFor();
    assert.deepEqual(await overlappingTexts(page), []);
    await closePage(page);
  }
});
