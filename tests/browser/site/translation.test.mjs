// Takes each kind of page through its main action while an imitation of a browser's translator rewrites it.

import assert from 'node:assert/strict';

import { assertClean, closePage, hurry, openPage, overlappingTexts, useSite } from '../support/harness.mjs';
import { PAGE_KINDS } from '../support/page-kinds.mjs';
import { drawn } from '../support/scenes.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';
import { TRANSLATORS, inEnglish, runIsolated, startTranslator, translateNow } from '../support/translators.mjs';

const site = useSite({ page: '' });
const VIEWPORTS = { Chrome: { width: 360, height: 740 }, Firefox: { width: 1280, height: 720 } };

/**
 * Keeps the text nodes that the page writes, and their words. A translator uses other prototypes, so its writes aren't recorded.
 * `lostTexts` lists the words that are missing from their element on the screen.
 */
function recordTexts() {
  const [homes, written] = [new Map(), new Map()];
  const adopt = (root) => {
    const walk = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let node = root; node; node = walk.nextNode()) homes.set(node, node.parentNode);
  };
  const { set } = Object.getOwnPropertyDescriptor(Node.prototype, 'nodeValue');
  const { insertBefore, removeChild } = Node.prototype;
  Object.defineProperty(Node.prototype, 'nodeValue', { set(text) { set.call(this, text); written.set(this, text); } });
  Object.assign(Node.prototype, {
    insertBefore(node, next) { homes.set(node, this); return insertBefore.call(this, node, next); },
    removeChild(node) { written.delete(node); return removeChild.call(this, node); },
  });
  adopt(document.body);
  globalThis.lostTexts = () => [...written]
    .filter(([node, text]) => homes.get(node)?.isConnected && !homes.get(node).textContent.replaceAll('ç', '').includes(text)).map(([, text]) => text);
}

/** Texts that stick out of the page or of their button, or that are cut off without an ellipsis or a way to scroll. */
function overflows() {
  const found = document.documentElement.scrollWidth > innerWidth ? ['the page'] : [];
  for (const box of document.querySelectorAll('p, h1, h2, button, nav')) {
    const { overflowY, textOverflow } = getComputedStyle(box);
    if (box.clientWidth < 2 || !box.innerText.trim() || box.closest('.unseen') || textOverflow === 'ellipsis' || overflowY === 'auto') continue;
    const isCut = overflowY === 'hidden' && box.scrollHeight > box.clientHeight + 4;
    if (isCut || (box.matches('button') && box.scrollWidth > box.clientWidth + 4)) found.push(box.innerText);
  }
  return found;
}

async function take(page, { target, key, type, then, says }) {
  const control = page.locator(target).first();
  await (key ? control.press(key) : type ? control.fill(type) : control.click());
  if (says) await expect.poll(async () => inEnglish(await page.locator(says[0]).first().textContent())).toMatch(says[1]);
  if (then) await page.waitForSelector(then, { state: 'attached' });
}

for (const [turn, translator] of TRANSLATORS.entries()) {
  const kinds = sample(`pages with ${translator}’s translator`, PAGE_KINDS, (_, index) => index % TRANSLATORS.length === turn);
  for (const { name, path, ready, steps } of kinds) {
    test(`${name} stays current and fits while ${translator} translates it`, async (t) => {
      const page = await openPage(site.browser, site.url + path, { viewport: VIEWPORTS[translator], newcomer: true });
      t.after(() => closePage(page));
      await page.waitForSelector(ready);
      await hurry(page, 4);
      await page.evaluate(recordTexts);
      await startTranslator(page, translator);
      assert.match(await page.innerText('main'), /ç/);
      for (const step of steps) {
        await take(page, step);
        await drawn(page);
        await translateNow(page);
        assertClean(page);
        // The search ends on another page.
        assert.deepEqual(await page.evaluate(() => globalThis.lostTexts?.() ?? []), []);
        assert.deepEqual(await page.evaluate(overflows), []);
      }
      assert.deepEqual(await overlappingTexts(page, 'p, h1, h2, button, nav'), []);
    });
  }
}

for (const { name, path, ready, steps } of PAGE_KINDS.filter(({ name }) => ['a drawn scene', 'a cluster scene'].includes(name))) {
  test(`${name} in an embed, which has no header, stays current while Safari translates it`, async (t) => {
    const page = await openPage(site.browser, site.url + path.replace(/#|$/, '?embed$&'), { newcomer: true });
    t.after(() => closePage(page));
    await page.waitForSelector(ready);
    await hurry(page, 4);
    await page.evaluate(recordTexts);
    await startTranslator(page, 'Safari');
    assert.doesNotMatch(await page.textContent('.site-header'), /ç/);
    await expect(page.locator('html')).toHaveAttribute('data-translated');
    for (const step of steps) {
      await take(page, step);
      await translateNow(page);
      assert.deepEqual(await page.evaluate(() => globalThis.lostTexts()), []);
    }
    assertClean(page);
  });
}

test('the DOM is left alone until a translator acts, and a sentence then survives reordered and copied elements', async () => {
  const page = await openPage(site.browser, `${site.url}teach/`);
  const nodes = await page.evaluateHandle(() => {
    document.querySelector('main').innerHTML = '<p>Ask <b>Ada</b> within <i translate="no">1</i> s</p>';
    return [...document.querySelector('main p').childNodes];
  });
  assert.match(await page.evaluate(() => String(Node.prototype.insertBefore)), /native code/);
  await runIsolated(page, () => { document.documentElement.lang = 'de'; });
  await runIsolated(page, () => {
    const sentence = document.querySelector('main p');
    sentence.replaceChildren('In ', sentence.children[1], ' s ', sentence.children[0].cloneNode(true), ' fragen');
  });
  await nodes.evaluate((nodes) => { nodes[3].firstChild.nodeValue = '2'; });
  assert.equal(await page.innerText('main p'), 'In 2 s Ada fragen');
  await nodes.evaluate((nodes) => { nodes[1].firstChild.nodeValue = 'Bo'; });
  assert.equal(await page.innerText('main p'), 'Ask Bo within 2 s');
  await closePage(page);
});

test('names stay untranslated in a drawing and in the lab’s explanation', async () => {
  for (const [path, selector] of [['', '.stage:not(.wide, .tall) .who'], ['lab/', '[data-status] [translate]']]) {
    const page = await openPage(site.browser, site.url + path);
    if (path) {
      await page.click('[data-control="watch-key"]');
      await page.click('[data-requests="Ada"] [data-send="write"]');
    }
    await page.waitForSelector(selector, { state: 'attached' });
    await startTranslator(page, 'Firefox');
    await expect(page.locator(selector).first()).toHaveText(/^\w+$/);
    await closePage(page);
  }
});
