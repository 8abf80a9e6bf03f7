// Moving progress between browsers. progress-code.test.mjs tests the format.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { journey, test } from '../support/tiers.mjs';

const site = useSite({ page: '' });
const reports = (page, text) => page.locator('#import-result', { hasText: text }).waitFor();
const counts = async (page) => (await page.locator('[data-count]').allInnerTexts()).join(' ');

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

  const onPhone = { 'netsplit.played': 'year', 'netsplit.exercise.paxos': '// Mine', 'netsplit.present': 'scene.news~Latency' };
  const phone = await openWith(onPhone, { viewport: { width: 390, height: 844 } });
  await phone.goto(link.slice(0, -20));
  await reports(phone, 'cut off');
  assert.equal(await counts(phone), '1 0 0 0 0 0 1 0 0 0 1 0');
  await phone.goto(link);
  await reports(phone, 'Added 2 scenes, 1 level, 1 exercise, 1 prediction and 1 practice topic.');
  assert.equal(await counts(phone), '3 1 1 0 1 1 1 0 0 0 1 0');
  assert.equal(await phone.locator('.tally').first().innerText(), '4 of 9 done', 'three scenes and the level');
  await phone.waitForURL(`${site.url}progress/`);
  await assertGood(phone);
  await phone.fill('#pasted-link', link.replace(/.{60}/g, '$&\n> '));
  await phone.keyboard.press('Enter');
  await reports(phone, 'nothing new');

  const [download] = await Promise.all([phone.waitForEvent('download'), control(phone, 'download-progress').click()]);
  const [chooser] = await Promise.all([laptop.waitForEvent('filechooser'), control(laptop, 'choose-progress').click()]);
  await chooser.setFiles(await download.path());
  await reports(laptop, 'Added 1 scene, 1 draft and 1 slide.');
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
  assert.equal(await counts(page), '0 0 0 0 0 0 0 0 0 0 0 0');
  await closePage(page);
});

/** The release of 1 January 2027 exports this for a reader who has finished every scene and every main path. Never change it. */
const RELEASED_CODE = `
netsplit-progress.1.zeJx1VFtu3DAMvIu-rSCbNkCRQ_QCwX7QMm0LK4sKRXvrFL17Qcn2OgX6tTtD8TWk-dukACt25u3dCN2jaUxGkGwa4
yitpjER74omiqiwnRWJD0EBxE49RripbUVghcKIYhrTe0aN4IexRBRogxKJafIZlco-YHRKtusnRPERbQ8-zMUzgfjN7GYW8FpfR8TqGjRs9HE
wjWEqRQaE22qhzcLgxFNUMo0kVDqYMGpZuODm9jH7z6dLcVwwPOWRktp_ITuf8SnPvPgFLVjHkEctN4FDK36q1bF4CKd6HcWMMReJ-qCxHKRSa
kRg_wmtD17WKicJRe8sI3R5r-XlqCXQULodISWM2NkWe6pJArmbzTe8f4lT6CICTIlYHsSCTogfeKvXdijFUkZDAsESd6gTbBnhZrdAB-59Twd
wMGcIB_zqX3r5pnqt0Y1MkeZsGVPwDnQspjHwf9OEOcOA1lHW5IzCvi5LCl5sy3UP5E42jZD14TT58hR6sYGG_S8GdFvQggV52vakrl_vB1XiR
5nmL8o1YN7h0R64W6R7wG7AbYk2FfbMm2IIHfIx0kpu237gCSfidVfp-2PiGl3Vo4RctDj0nGipCzuS2DwCd_lgLVTGzlFzB4LutJsfM_Fces6
BUlpPRP13FLsgZ825HDuhFh0NeK1BP06LUbieBaGpzUKxDkYgYMRcz8ZcBHLciS2gtOAgTOVH18a2TNA5KPPNEVIeabs5qqe9QxHVjeDjP8vRY
3TatdAN40Pk2swBR38aEuPgs5wWe8-4z-D1_NFPyIMm2Eu_6r3Czm_35O39ffu0f5JphGe8lhd6bxwWs8a0elUul8uzuTYb81KYE_GtPrk8GF2
Gy_PpyWv1qcydvaANIBjdWl5ezPX65y8tPvZ6.83591abd`;

test('progress from earlier releases keeps its ticks and scores, and only new activities are left', async () => {
  const page = await openWith({});
  const idsOf = (selector) => page.locator(selector).evaluateAll((all) => all.map(({ dataset }) => dataset.done));
  await page.goto(`${site.url}progress/#${RELEASED_CODE.replaceAll('\n', '')}`);
  await reports(page, 'Added 86 scenes, 3 levels, 2 exercises, 1 prediction, 5 quiz scores and 1 practice topic.');
  for (const [chapter, score, left] of [
    [1, '3 of 4', ['cut-link']],
    [2, '2 of 3', []],
    [3, '4 of 4', []],
    [4, '1 of 3', ['leader']],
    [5, '2 of 4', ['both-sides', 'level.chat']],
  ]) {
    await page.goto(`${site.url}book/${chapter}/takeaways/`);
    assert.deepEqual(await idsOf('.main-path a:not(.done)'), left);
    assert.equal(await page.innerText(`.main-path [data-done="quiz.${chapter}"] small`), `${score} right`);
    assert.equal(await page.locator('[data-predicted="flp"].right').count(), Number(chapter === 2));
  }

  // The first release stored `leader` itself, and later ones showed that tick on the card of `raft-election`.
  for (const items of [{ 'netsplit.played': 'leader' }, { 'netsplit.progress': 'leader a done' }]) {
    await page.evaluate((items) => { localStorage.clear(); Object.assign(localStorage, items); }, items);
    await page.goto(`${site.url}book/4/`);
    assert.deepEqual(await idsOf('.main-path a.done'), ['raft-election|leader', 'leader']);
  }
  assertClean(page);
  await closePage(page);
});
