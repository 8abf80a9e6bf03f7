// A link tells its recipient what its sender did.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, hurry, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, linkOf, run, settled } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();
const SCENARIO = `
protocol = { name = "primary-backup", acks = 2 }
sites = [{ name = "Ashburn", latitude = 39, longitude = -77.5 }, { name = "London", latitude = 51.5, longitude = -0.1 },
  { name = "Tokyo", latitude = 35.7, longitude = 139.7 }]
nodes = [{ name = "n1", site = "Ashburn" }, { name = "n2", site = "London" }, { name = "n3", site = "Tokyo" }]
clients = [{ name = "Ada", site = "Ashburn", pace = { kind = "open", per_second = 4 } }]
script = [{ at = "2s", action = "move", site = "Tokyo", latitude = 28.6, longitude = 77.2 }, { at = "4s", action = "cut", between = ["n1", "n2"] }]`;
const SUMMARY = /Earlier, the sender moved Tokyo to Delhi.*Cut Ashburn–London.*needs 2 backups/;
const AT_THE_SHARED_MOMENT = '[data-run-time-ns="6000000000"][data-replaying="false"][data-playing="false"]';

/** Where the map and the diagram are. The meters get the list's room. */
const places = (page) => page.locator('#stage, .spacetime').evaluateAll((all) => all.map((one) => {
  const { x, y, width, height } = one.getBoundingClientRect();
  return [x, y + scrollY, width, height];
}));

test('a link says what happened, plays it, and the map stays in place when its list goes', async () => {
  const code = linkOf(SCENARIO, 6000);
  for (const [route, width, height] of sample('pages with a list', [
    [`lab/${code}?tab=spacetime`, 1280, 720],
    [`compare/${code}/${code}`, 390, 844],
    [`embed/clients/${code}`, 360, 600],
    [`embed/diagram/${code}`, 640, 480],
  ], (_, index) => index % 2 === 0)) {
    const page = await openPage(site.browser, `${site.url}#/${route}`, { newcomer: true, viewport: { width, height } });
    await waitForApp(page);
    const text = page.locator('[data-story]');
    await expect(text).toHaveText(route.startsWith('compare') ? /Moved Tokyo to Delhi.*Cut Ashburn–London/ : SUMMARY);
    await expect(control(text, 'watch')).toBeVisible();
    await assertGood(page, '[data-story]');
    if (route.startsWith('lab')) {
      await page.waitForSelector('[data-view="spacetime"]');
      const shared = await run(page);
      await control(page.locator('[data-story]'), 'watch').click();
      await expect(text.locator('.later')).toHaveCount(2);
      await hurry(page, 5);
      await page.waitForSelector(AT_THE_SHARED_MOMENT);
      await expect(text).toHaveText(SUMMARY);
      assert.deepEqual(await run(page), shared);
    }
    await settled(page);
    const before = await places(page);
    await control(page, 'story-close').click();
    await expect(text).toHaveCount(0);
    await settled(page);
    assert.deepEqual(await places(page), before, route);
    assertClean(page);
    await closePage(page);
  }
});
