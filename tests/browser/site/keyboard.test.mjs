// Each kind of page by keyboard alone, in the window that 400% zoom leaves of 1280 by 1024 pixels.

import assert from 'node:assert/strict';

import { assertClean, closePage, hurry, openPage, useSite } from '../support/harness.mjs';
import { focusIsVisible, press, tabTo } from '../support/keyboard.mjs';
import { PAGE_KINDS } from '../support/page-kinds.mjs';
import { drawn, says, started } from '../support/scenes.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: '' });
const visit = (path, options) => openPage(site.browser, site.url + path, { viewport: { width: 320, height: 256 }, newcomer: true, ...options });
// Playwright takes a horizontal line for hidden, because it has no height.
const visible = (page, selector) => page.locator(selector).and(page.locator(':visible, [data-link]'));
const button = (page, name) => page.getByRole('button', { name, exact: true });

async function activate(page, target) {
  await tabTo(page, target);
  await page.keyboard.press('Enter');
  await drawn(page);
  await focusIsVisible(page);
}

async function close(page) {
  assertClean(page);
  await closePage(page);
}

/** @type {typeof PAGE_KINDS} */
const MORE_KINDS = [
  { name: 'a chapter', path: 'book/1/', ready: '[data-continue]', steps: [{ target: '[data-continue]', then: '#steps button' }] },
  {
    name: 'a diagram’s menu', path: 'book/2/partial-failure/', ready: '.sd-view .sd',
    steps: [{ target: '.strip button' }, { target: '[data-arrow]', then: '[data-control="message-drop"]' }, { target: '[data-control="message-drop"]' }],
  },
  {
    name: 'a watched key', path: 'lab/', ready: '[data-run-hash][data-replaying="false"]',
    steps: [
      { target: '[data-control="watch-key"]' },
      { target: '[data-requests="Ada"] [data-send="write"]', says: ['[data-held] [data-look="newest"]', /1/] },
    ],
  },
];

for (const { name, path, ready, steps } of [...PAGE_KINDS, ...MORE_KINDS]) {
  test(`${name} keeps the focus visible`, async () => {
    const page = await visit(path);
    await page.waitForSelector(ready, { state: 'attached' });
    if (name === 'a cluster scene') await hurry(page, 200);
    const { pathname } = new URL(page.url());
    for (const step of steps) {
      await tabTo(page, visible(page, step.target).first());
      await page.keyboard.type(step.type ?? step.choose ?? '');
      if (!step.type) await page.keyboard.press(step.key ?? 'Enter');
      if (step.then) await page.waitForSelector(step.then, { state: 'attached' });
      if (step.says) await expect(page.locator(step.says[0]).first()).toHaveText(step.says[1]);
      await drawn(page);
      // A new page starts without a focus.
      await (new URL(page.url()).pathname === pathname ? focusIsVisible(page) : press(page, 'Tab'));
    }
    await close(page);
  });
}

test('only “Show me” solves a puzzle, and the focus stays visible through its end card', async () => {
  const page = await visit('book/3/break-fifo-order/');
  await started(page);
  for (const [name, next] of [['Next step', '.say'], ['Hint', '.sd-outcome']]) {
    await activate(page, button(page, name));
    await expect(page.locator(next)).toBeFocused();
    const before = await page.getAttribute('html', 'data-fragment');
    for (const key of ['Enter', 'Space']) {
      // A scene ignores keys once the page has scrolled.
      await page.evaluate(() => addEventListener('keydown', () => scrollTo(0, 0), { capture: true, once: true }));
      await page.keyboard.press(key);
      await drawn(page);
      assert.equal(await page.getAttribute('html', 'data-fragment'), before, key);
    }
  }
  await activate(page, button(page, 'Show me'));
  await says(page, 'Edits: 1, par: 1');
  while (await page.isHidden('#end-card')) await activate(page, page.locator('.strip .main'));
  await tabTo(page, page.locator('#end-card .why summary'));
  await activate(page, button(page, 'Start over'));
  await close(page);
});

test('“Go deeper” keeps the focus visible in its frame', async () => {
  const page = await visit('book/1/strong-consistency/#deeper');
  const frame = page.frameLocator('#part iframe');
  await activate(page, frame.locator('.strip button').first());
  await hurry(page.frame('netsplit-part'), 200);
  await frame.locator('.talk:not([data-state="watching"])').waitFor();
  await focusIsVisible(page);
  await close(page);
});

test('a node’s menu, the sentence’s menu, the Share card and More each close when Tab leaves them', async () => {
  const page = await visit('lab/');
  for (const [opener, key, menu] of [
    ['[data-node="n2"]', 'm', '.menu'],
    ['#word-rule', 'Enter', '.headline ul'],
    ['[data-control="share"]', 'Enter', '.share'],
    ['[data-control="more"]', 'Enter', '#more'],
  ]) {
    await page.locator(opener).press(key);
    await page.locator(`${menu} button:visible`).first().focus();
    await press(page, 'Tab');
    await drawn(page);
    await expect(page.locator(menu)).toBeVisible();
    while (await page.isVisible(`${menu}:focus-within`)) await press(page, 'Tab');
    await expect(page.locator(menu)).toBeHidden();
    await focusIsVisible(page);
  }
  await close(page);
});

test('Enter doesn’t skip a prediction, but a clicker does', async () => {
  const page = await visit('book/1/utilisation/');
  await started(page);
  for (const [key, isLocked] of [['Enter', 'true'], ['PageDown', 'false']]) {
    await page.keyboard.press(key);
    await drawn(page);
    await expect(page.getByRole('slider')).toHaveAttribute('aria-disabled', isLocked);
  }
  await close(page);
});

test('a link to a practice topic starts at its question', async () => {
  const page = await visit('practice/#delivery');
  await expect(page.locator('.practice-bar h2')).toBeFocused();
  await focusIsVisible(page);
  await close(page);
});
