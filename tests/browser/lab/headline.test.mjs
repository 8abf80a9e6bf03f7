// The sentence above the map and its menus. What the phrases say is tested natively (src/lab/design/setup/headline/tests.rs).

import assert from 'node:assert/strict';

import { accessibilityProblems, assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, run, settled } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();

async function open(options = {}) {
  const page = await openPage(site.browser, `${site.url}#/lab`, { newcomer: true, viewport: { width: 1280, height: 720 }, ...options });
  await waitForApp(page);
  await settled(page);
  return page;
}

const sentence = (page) => page.locator('.headline h2');
const menu = (page) => page.locator('.headline ul');
const focused = (page, selector) => page.locator(`${selector}:focus`).waitFor();

test('each menu changes its phrase, and the sentence stays on one line', async () => {
  const page = await open();
  assert.equal((await sentence(page).innerText()).trim(), '3 nodes on three continents, synchronous replication, no sharding.');
  for (const [word, choice, phrase] of [
    ['sharding', 'ring', 'hash ring sharding with 2'], ['rule', 'quorum', 'leaderless (majority quorums),'],
    ['sharding', 'bounded', 'bounded-load hashing with 3'], ['machines', '32', '32 nodes'], ['places', 'europe', 'across Europe,'],
  ]) {
    await page.click(`#word-${word}`);
    if (choice === 'bounded') await page.click('[data-control="more-choices"]');
    await page.click(`[data-choice="${choice}"]`);
    await sentence(page).filter({ hasText: phrase }).waitFor();
    await settled(page);
    const tops = await page.locator('.headline .phrase').evaluateAll((all) => all.map((one) => one.getBoundingClientRect().top));
    assert.equal(new Set(tops).size, 1, phrase);
  }
  assertClean(page);
  await closePage(page);
});

test('a menu floats over the map, a click outside only closes it, and the keyboard opens it at its chosen entry and chooses another', async () => {
  const page = await open();
  const [stage, { hash }] = [await page.locator('#stage').boundingBox(), await run(page)];
  await page.click('#word-rule');
  await menu(page).getByText('Eventually consistent').first().waitFor();
  assert.deepEqual(await page.locator('#stage').boundingBox(), stage);
  assert.deepEqual(await accessibilityProblems(page, '.headline'), []);
  await page.click('#word-machines');
  await menu(page).getByText('5 nodes').waitFor();
  const play = await centre(page.locator('[data-control="play"]'));
  await page.mouse.click(play.x, play.y);
  await menu(page).waitFor({ state: 'detached' });
  assert.deepEqual([(await run(page)).hash, (await run(page)).playing], [hash, false]);

  await page.locator('#word-rule').press('Enter');
  await focused(page, '[data-choice="synchronous"]');
  await page.keyboard.press('Escape');
  await focused(page, '#word-rule[aria-expanded="false"]');
  await page.keyboard.press(' ');
  await focused(page, '[data-choice="synchronous"]');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await sentence(page).filter({ hasText: 'asynchronous replication' }).waitFor();
  await focused(page, '#word-rule');
  assertClean(page);
  await closePage(page);
});

test('on a phone the sentence has two lines and one for the shards, and a menu is a sheet at the bottom', async () => {
  const page = await open({ viewport: { width: 390, height: 844 }, touch: true });
  const lines = () => page.locator('.headline .phrase').evaluateAll((all) => new Set(all.map((one) => one.getBoundingClientRect().top)).size);
  assert.equal(await lines(), 2);
  await page.tap('#word-sharding');
  const sheet = await menu(page).boundingBox();
  assert.deepEqual([sheet.x, sheet.width, Math.round(sheet.y + sheet.height)], [0, 390, 844]);
  await page.tap('[data-choice="ring"]');
  await sentence(page).filter({ hasText: 'hash ring' }).waitFor();
  assert.equal(await lines(), 3);
  assertClean(page);
  await closePage(page);
});
