// Moves the slider of a scene with a mouse, a finger and the keyboard.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { centre, touchDrag } from '../support/lab.mjs';
import { advanceTo, finish, says } from '../support/scenes.mjs';
import { journey, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: 'book/1/' });

const isAt = (page, stop) => expect(page.locator('.slider-stage')).toHaveAttribute('data-stop', stop);
const stopAt = (page, index) => centre(page.locator('.sl-stop').nth(index));

async function predict(scene, answer, options) {
  const page = await openPage(site.browser, `${site.url}${scene}/`, options);
  await advanceTo(page, '?');
  await page.getByRole('button', { name: answer, exact: true }).click();
  await expect(page.getByRole('slider')).toHaveAttribute('aria-disabled', 'false');
  return page;
}

journey('a drag changes the picture, the readings and the caption together, and the stop survives a reload, and the scene leads to its experiment', async () => {
  const page = await predict('coordination-overhead', 'About 800');
  await says(page, '“About 350”');
  await expect(page.locator('.sv-server')).toHaveCount(8);
  const [from, to] = [await stopAt(page, 3), await stopAt(page, 0)];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 9 });
  await says(page, 'One server has no others');
  await expect(page.locator('.sv-server')).toHaveCount(1);
  await expect(page.locator('.sl-value').first()).toHaveText('100/s');
  await page.mouse.up();
  await expect(page.locator('.sl-plot .unknown')).toHaveCount(0);
  await page.keyboard.press('ArrowRight');
  await isAt(page, 's2');
  await page.reload();
  await says(page, 'Two servers share');
  await expect(page.locator('.sl-plot .label.prediction')).toBeVisible();
  await assertGood(page, '#front');
  await page.click('.sl-legend a');
  await page.waitForSelector('[data-run-hash][data-replaying="false"]');
  await expect(page.getByRole('textbox', { name: 'Name this run' })).toHaveValue('What do more nodes cost?');
  assertClean(page);
  await closePage(page);
});

test('on a small phone, a finger moves the slider, a reading selects its plot, and the slider still moves beside the takeaway', async () => {
  const page = await predict('service-level-agreements', 'Misses one', { viewport: { width: 360, height: 640 }, touch: true });
  await expect(page.getByRole('img', { name: 'target met' })).toHaveCount(1);
  await touchDrag(page, await stopAt(page, 2), await stopAt(page, 0));
  await isAt(page, 'w1');
  await expect(page.locator('[aria-pressed="true"]')).toContainText('Lost writes');
  await page.getByRole('button', { name: 'Reply time' }).tap();
  await expect(page.locator('.sl-plot:visible')).toContainText('0 ms');
  assert.equal(await page.evaluate(() => scrollY), 0);
  await finish(page);
  await expect(page.getByRole('img', { name: 'target met' })).toHaveCount(2);
  await page.getByRole('slider').press('Home');
  await isAt(page, 'w1');
  await expect(page.locator('#end-card')).toBeVisible();
  assertClean(page);
  await closePage(page);
});

test('the button to an earlier stop keeps its unit', async () => {
  const page = await predict('horizontal-scaling/deeper', 'Smaller');
  await page.getByRole('button', { name: 'Now try 64 cores' }).click();
  await isAt(page, 'c64');
  await closePage(page);
});

test('the first scene has no plot until its prediction is made', async () => {
  const page = await openPage(site.browser, `${site.url}horizontal-scaling/`);
  await page.getByRole('button', { name: 'Add customers' }).click();
  await isAt(page, 'more');
  await page.getByRole('slider').press('End');
  await expect(page.locator('.servers')).toContainText('overflowing');
  await advanceTo(page, '?');
  await expect(page.locator('.sl-plot, .sl-reading')).toHaveCount(0);
  await page.getByRole('button', { name: '8 small' }).click();
  await expect(page.locator('.sl-value')).toContainText(['$16', '$8']);
  assertClean(page);
  await closePage(page);
});
