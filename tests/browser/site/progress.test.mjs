// Moving progress between browsers. progress-code.test.mjs tests the format.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { journey, test } from '../support/tiers.mjs';

const site = useSite({ page: '' });
const reports = (page, text) => page.locator('#import-result', { hasText: text }).waitFor();
const counts = (page) => page.locator('[data-count]').allInnerTexts();

/** Opens the contents with storage of its own. */
async function openWith(items, options) {
  const page = await openPage(site.browser, `${site.url}book/`, { prepare: () => {}, ...options });
  await page.evaluate((items) => { Object.assign(localStorage, items); }, items);
  await page.reload();
  return page;
}

journey('progress moves to another browser as a link, and back as a file', async () => {
  const laptop = await openWith({ 'netsplit.played': 'start news town level.shop exercise.paxos', 'netsplit.practice': 'merge=10', 'netsplit.predictions': '{"news":{"answer":"Yes","isRight":true}}' });
  await laptop.click('main a[href$="progress/"]');
  await control(laptop, 'copy-progress').click();
  await laptop.getByText('Copied').waitFor();
  const link = await laptop.evaluate(() => navigator.clipboard.readText());

  const onPhone = { 'netsplit.played': 'year', 'netsplit.exercise.paxos': '// Mine' };
  const phone = await openWith(onPhone, { viewport: { width: 390, height: 844 } });
  await phone.goto(link.slice(0, -20));
  await reports(phone, 'cut off');
  assert.deepEqual(await counts(phone), ['1', '0', '0', '0', '0', '0', '1']);
  await phone.goto(link);
  await reports(phone, 'Added 2 scenes, 1 level, 1 exercise, 1 prediction and 1 practice topic.');
  assert.deepEqual(await counts(phone), ['3', '1', '1', '0', '1', '1', '1']);
  assert.match(await phone.locator('.tally').first().innerText(), /^3 of/);
  await phone.waitForURL(`${site.url}progress/`);
  await assertGood(phone);
  await phone.fill('#pasted-link', link.replace(/.{60}/g, '$&\n> '));
  await phone.keyboard.press('Enter');
  await reports(phone, 'nothing new');

  const [download] = await Promise.all([phone.waitForEvent('download'), control(phone, 'download-progress').click()]);
  const [chooser] = await Promise.all([laptop.waitForEvent('filechooser'), control(laptop, 'choose-progress').click()]);
  await chooser.setFiles(await download.path());
  await reports(laptop, 'Added 1 scene and 1 draft.');
  for (const page of [laptop, phone]) {
    assertClean(page);
    await closePage(page);
  }
});

test('a solved level or exercise doesn’t count as a finished scene, but it can be reset', async () => {
  const page = await openWith({ 'netsplit.played': 'level.shop exercise.paxos', 'netsplit.practice': 'merge=10' });
  assert.ok(await control(page, 'reset-progress').isVisible());
  await page.goto(site.url);
  assert.equal(await page.locator('[data-if-returning]:visible').count(), 0);
  await page.click('footer a[href="progress/"]');
  page.once('dialog', (dialog) => (dialog.message().includes('solved levels') ? dialog.accept() : dialog.dismiss()));
  await control(page, 'reset-progress').click();
  await page.getByText('nothing to export').waitFor();
  assert.deepEqual(await counts(page), ['0', '0', '0', '0', '0', '0', '0']);
  await closePage(page);
});
