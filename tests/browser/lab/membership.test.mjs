// Building a cluster on the map. The joins themselves are tested natively (src/lab/design/membership/tests.rs).

import { assertClean, assertGood, closePage, hurry, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, menuOf, play, settled } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();

const LAPTOP = { viewport: { width: 1280, height: 720 }, newcomer: true };
const PHONE = { viewport: { width: 390, height: 844 }, newcomer: true, touch: true };

async function firstScreen(options) {
  const page = await openPage(site.browser, `${site.url}#/lab`, options);
  await waitForApp(page);
  return page;
}

for (const [input, options, activate] of sample('input devices', [
  ['mouse', LAPTOP, (element) => element.click()],
  ['touch', PHONE, (element) => element.tap()],
  ['keyboard', LAPTOP, (element) => element.press('Enter')],
], ([input]) => input !== 'mouse')) {
  const heals = input === 'keyboard';
  test(`by ${input}, a sixth Raft node waits on the minority side${heals ? ', and catches up after the heal' : ''}`, async () => {
    const page = await firstScreen(options);
    for (const [word, choice, phrase] of [['machines', '5', '5 nodes'], ['places', 'two-data-centres', 'two data centres'], ['rule', 'raft', 'Raft']]) {
      await activate(page.locator(`#word-${word}`));
      await activate(page.locator(`[data-choice="${choice}"]`));
      await expect(page.locator(`#word-${word}`)).toContainText(phrase);
      await settled(page);
    }
    // A phone says that the node is waiting only until a client goes unserved, so the run stays paused during the gestures.
    await play(page, false);
    // The link's label covers its middle, and opens its menu.
    await activate(page.locator(input === 'keyboard' ? '[data-link="n1-n2"]' : '[data-menu="n1-n2"]').first());
    if (input !== 'keyboard') await activate(page.locator('.menu [data-action="cut"]'));
    await control(page, 'mend').waitFor();
    for (const name of input === 'touch' ? ['more', 'more-add'] : ['add-node']) await activate(control(page, name));
    await expect(page.locator('#add-effect')).toContainText('joins now');
    await activate(page.locator('[data-add-at="London"]'));
    await play(page, true);
    await page.getByText('n6 is waiting to join').first().waitFor();
    if (heals) {
      await hurry(page, 5);
      await page.locator('[data-node="n6"][data-state="behind"]').waitFor();
      await activate(control(page, 'mend'));
      await page.locator('[data-node="n6"][data-state="up-to-date"][aria-label*="follower"]').waitFor();
    }
    assertClean(page);
    await closePage(page);
  });
}

test('a client is added on empty land, and removed in its menu', async () => {
  const page = await firstScreen(LAPTOP);
  await control(page, 'add-node').click();
  await control(page, 'add-kind-client').click();
  await assertGood(page, '.add-bar');
  const { height } = await page.locator('.add-layer').boundingBox();
  await page.locator('.add-layer').click({ position: { x: 10, y: height - 10 } });
  await expect(page.locator('[data-site]')).toHaveCount(4);
  await menuOf(page, 'Dev');
  await control(page, 'remove-client').click();
  await expect(page.locator('[data-site]')).toHaveCount(3);
  await expect(control(page, 'add-node')).toBeFocused();
  assertClean(page);
  await closePage(page);
});
