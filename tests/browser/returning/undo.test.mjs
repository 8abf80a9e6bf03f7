// Removals can be undone, and buttons stay where they are.

import assert from 'node:assert/strict';

import { assertClean, closePage, useSite } from '../support/harness.mjs';
import { centre, control, openLab, openPresent, play, settled } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();
const SCENARIO = `
protocol = { name = "quorum" }
nodes = [{ name = "n1" }, { name = "n2", x_km = 900 }, { name = "n3", x_km = 400, y_km = 700 }]
clients = [{ name = "Ada", x_km = -300, pace = { kind = "closed", think_ms = 5 } }]
`;
const SCREENS = { laptop: { width: 1280, height: 720 }, phone: { width: 360, height: 740 } };

test('a double click removes one slide, and Undo brings back the slide and a run that was reset', async () => {
  const page = await openLab(site.browser, site.url, SCENARIO);
  await page.locator('[data-link="n1-n2"]').press('Enter');
  await control(page, 'reset').click();
  await expect(page.locator('.link.cut')).toHaveCount(0);
  await page.keyboard.press('Control+z');
  await expect(page.locator('.link.cut')).toHaveCount(1);

  await openPresent(page);
  for (const count of [1, 2]) {
    await control(page, 'present-add').click();
    await expect(page.locator('[data-control="entry-remove"]')).toHaveCount(count);
  }
  await control(page, 'entry-remove').first().dblclick({ delay: 100 });
  await expect(page.locator('[data-notice]', { hasText: 'Slide removed.' })).toBeVisible();
  await expect(page.locator('[data-control="entry-remove"]')).toHaveCount(1);
  await control(page, 'undo-removal').click();
  await expect(page.locator('[data-control="entry-remove"]')).toHaveCount(2);
  await expect(control(page, 'undo-removal')).toHaveCount(0);
  assertClean(page);
  await closePage(page);
});

test('Undo survives a reload that coincides with a change of the address', async () => {
  const page = await openLab(site.browser, site.url, SCENARIO);
  await page.locator('[data-link="n1-n2"]').press('Enter');
  await page.waitForFunction(() => history.state !== null);
  // This is what Chromium then does, but the coincidence itself is too brief to arrange.
  await page.addInitScript(() => history.replaceState(null, ''));
  await page.reload();
  await expect(page.locator('.link.cut')).toHaveCount(1);
  await page.keyboard.press('Control+z');
  await expect(page.locator('.link.cut')).toHaveCount(0);
  assertClean(page);
  await closePage(page);
});

for (const [name, viewport] of sample('screens', Object.entries(SCREENS), ([name]) => name === 'phone')) {
  test(`more clicks on Heal don't reach another button, and Undo moves no other control, on a ${name}`, async () => {
    const page = await openLab(site.browser, site.url, SCENARIO, { viewport, newcomer: true });
    await play(page, true);
    const places = () => Promise.all(['play', 'time', 'tools'].map((one) => control(page, one).boundingBox()));
    const before = await places();
    await page.locator('[data-link="n1-n2"]').press('Enter');
    await expect(control(page, 'undo')).toBeVisible();
    assert.deepEqual(await places(), before);

    const heal = await centre(control(page, 'mend'));
    await page.mouse.click(heal.x, heal.y);
    await expect(page.locator('.link.cut')).toHaveCount(0);
    await page.mouse.click(heal.x, heal.y, { clickCount: 2 });
    await settled(page);
    await expect(control(page, 'reset')).toBeAttached();
    await expect(control(page, 'undo-removal')).toHaveCount(0);
    assertClean(page);
    await closePage(page);
  });
}
