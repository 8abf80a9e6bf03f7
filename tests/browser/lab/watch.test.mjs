// Watching one key: three examples and their fixes, by mouse, by touch and by keyboard.
// All four examples are tested natively (src/lab/explain/watch/tests/stories.rs).

import { assertClean, assertGood, closePage, hurry, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, drag } from '../support/lab.mjs';
import { journey, sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();

const LAPTOP = { viewport: { width: 1280, height: 720 }, newcomer: true };
const PHONE = { viewport: { width: 390, height: 844 }, newcomer: true, touch: true };
const send = (client, call) => `[data-requests="${client}"] [data-send="${call}"]`;
const OFFER = '[data-control="watch-offer"]';

/** Each click, with words of the caption that follows it. Choosing the example takes two more clicks. */
const STORIES = {
  'What if the quorums overlap?': [
    [send('Ada', 'write'), 'Tokyo still has 1'],
    [send('Chie', 'read'), 'London is in both'],
    [OFFER, 'Chie read 1'],
  ],
  'What if a cache has the old value?': [
    [send('Bo', 'read'), 'now in Bo’s cache'],
    [send('Ada', 'write'), 'Bo’s cache still has 1'],
    [send('Bo', 'read'), 'Bo read 1 from the cache'],
    [OFFER, 'Bo read 2'],
  ],
  'What if two leaders change one record?': [
    [send('Chie', 'write'), 'Ashburn has 2, but Tokyo has 3'],
    ['[data-control="mend"]', 'then overwritten'],
    [OFFER, 'kept as siblings'],
  ],
};

for (const [device, [input, options, activate]] of [
  ['mouse', LAPTOP, (button) => button.click()],
  ['touch', PHONE, (button) => button.tap()],
  ['keyboard', LAPTOP, (button) => button.press('Enter')],
].entries()) {
  test(`the stories and their fixes work by ${input}, without scrolling`, async () => {
    const page = await openPage(site.browser, site.url, { ...options, reducedMotion: 'no-preference' });
    await waitForApp(page);
    await hurry(page, 5);
    for (const [label, clicks] of sample(`stories by ${input}`, Object.entries(STORIES), (_, story) => story % 3 === device)) {
      await page.selectOption('.examples select', { label });
      await expect(page.locator('#status')).toContainText(/[Ll]et |Click /);
      await page.waitForSelector('[data-replaying="false"]');
      for (const [selector, caption] of clicks) {
        await expect(page.locator(selector)).toBeInViewport({ ratio: 1 });
        if (selector === OFFER) await expect(page.locator('.watch-price:visible')).toContainText('instead of');
        await activate(page.locator(selector));
        await expect(page.locator('[data-status]')).toContainText(caption);
      }
    }
    await assertGood(page);
    assertClean(page);
    await closePage(page);
  });
}

test('a node is added while a key is watched, and the meters unfold', async () => {
  const page = await openPage(site.browser, site.url, LAPTOP);
  await waitForApp(page);
  await control(page, 'watch-key').click();
  await control(page, 'add-node').click();
  await page.click('[data-add-at="London"]');
  await expect(page.locator('[data-held]')).toHaveCount(4);
  await control(page, 'all-keys').locator('summary').click();
  await expect(page.locator('[data-meter="availability"]')).toBeVisible();
  assertClean(page);
  await closePage(page);
});

journey('a key is watched from the first screen, through a drag, an undo and a reload', async () => {
  const page = await openPage(site.browser, site.url, LAPTOP);
  await waitForApp(page);
  const newest = page.locator('[data-held] [data-look="newest"]');
  await control(page, 'watch-key').click();
  for (const value of ['1', '2']) {
    await page.click(send('Ada', 'write'));
    await expect(newest).toHaveText([value, value, value]);
    await page.waitForSelector('[data-playing="false"]');
  }
  await page.keyboard.press('Control+z');
  await expect(newest).toHaveText(['1', '1', '1']);

  const tokyo = await centre(page.locator('[data-node="n3"]'));
  await drag(page, tokyo, { x: tokyo.x + 20, y: tokyo.y + 110 });
  await expect(page.locator('[data-copy="Tokyo"]')).toHaveCount(0);
  await page.waitForFunction(() => location.hash.includes('key=x') && location.href === document.querySelector('.on-paper a').href);
  await page.reload();
  await expect(newest).toHaveText(['1', '1', '1']);

  await control(page, 'watch-done').click();
  await expect(page.locator('[data-held]')).toHaveCount(0);
  await expect(control(page, 'watch-key')).toBeFocused();
  assertClean(page);
  await closePage(page);
});
